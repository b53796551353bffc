package render

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
)

// Most Helm releases are add-ons, which make no machines. An unchanged add-on matters to a comparison only
// if a pool or another release refers to one of its objects, such as a ConfigMap.
//
// So after an add-on is rendered, the kinds and names of its objects are cached as a summary. A later run
// with the same inputs reads the summary, and skips the render if nothing refers to those names.

// Summaries caches, from run to run, which objects each add-on contains.
type Summaries struct {
	// Setup is a digest of all that a render depends on besides its unit: this program and its options.
	Setup string
	// Load returns nil for an entry that is missing or damaged. Both are called concurrently.
	Load  func(key string) []byte
	Store func(key string, entry []byte)
}

// summary lists the kinds and names of an add-on's objects, but none of their content.
type summary struct {
	Objects []summaryEntry `json:"objects"`
}

type summaryEntry struct {
	Kind string `json:"kind"`
	// Name is a digest, since a chart may put any value into a name. It is empty if the name is not known.
	Name string `json:"name,omitempty"`
}

func newSummaryEntry(kind, name string) summaryEntry {
	if name == "" {
		return summaryEntry{Kind: kind}
	}
	return summaryEntry{Kind: kind, Name: manifest.Hash(name)}
}

// Names is a set of objects that something depends on, by kind and name.
type Names struct {
	set map[summaryEntry]bool
	// wholeKinds are the kinds of which every object counts.
	wholeKinds []string
}

// NamesOf returns the set of the referenced objects and of all objects of wholeKinds. Namespaces are
// ignored.
func NamesOf(refs []model.Reference, wholeKinds ...string) Names {
	names := Names{set: map[summaryEntry]bool{}, wholeKinds: wholeKinds}
	for _, ref := range refs {
		if ref.Name != "" {
			names.set[newSummaryEntry(ref.Kind, ref.Name)] = true
			names.set[newSummaryEntry(ref.Kind, "")] = true // an object with an unknown name may be this one
		}
	}
	return names
}

func (s *summary) containsAny(names Names) bool {
	return slices.ContainsFunc(s.Objects, func(o summaryEntry) bool { return names.set[o] || slices.Contains(names.wholeKinds, o.Kind) })
}

// LoadSummaries reads the cached summaries of some units. It may download their charts, but loads none.
func LoadSummaries(units []*Unit) {
	parallel.Each(fetch.ParallelDownloads, units, func(_ int, u *Unit) {
		if u.node != nil {
			u.node.loadSummary()
		}
	})
}

// IsAddOn reports whether a cached summary shows that a pending unit has nothing machine-related and
// defines no unit.
func (u *Unit) IsAddOn() bool { return u.node != nil && u.node.summary != nil }

// MayHold reports whether a unit may contain one of the objects. Only a summary can rule that out.
func (u *Unit) MayHold(names Names) bool { return !u.IsAddOn() || u.node.summary.containsAny(names) }

// loadSummary returns the summary of a unit that is not rendered yet, nil if there is none.
func (j *Job) loadSummary() *summary {
	if j.summaryLoaded || j.output != nil {
		return j.summary
	}
	j.summaryLoaded = true
	key, ok := j.summaryKey(j.cacheKey())
	if !ok {
		return nil
	}
	entry := j.Graph.Summaries.Load(key)
	if s := new(summary); json.Unmarshal(entry, s) == nil {
		j.summary = s
	}
	return j.summary
}

// storedSummaryKey makes units with the same inputs store their summary only once in a run.
type storedSummaryKey string

// storeSummary stores the summary of a rendered unit, if it is an add-on.
func (j *Job) storeSummary(cacheKey string) {
	if j.summary != nil || !j.usesSummaries() {
		return
	}
	OncePerRenderer(j.Graph, storedSummaryKey(cacheKey), func() bool {
		s := j.output.summary()
		if s == nil {
			return false
		}
		key, ok := j.summaryKey(cacheKey)
		if ok {
			entry, _ := json.Marshal(s) // it has only strings
			j.Graph.Summaries.Store(key, entry)
		}
		return ok
	})
}

// usesSummaries reports whether the cache is enabled, and the job renders a Helm release.
func (j *Job) usesSummaries() bool { return j.Graph.Summaries != nil && len(j.charts) > 0 }

// summaryKey extends a job's cache key by the content of its downloads, which may change between
// runs. ok is false unless all downloads are charts whose content is known.
func (j *Job) summaryKey(cacheKey string) (key string, ok bool) {
	g := j.Graph
	downloadsMoreThanCharts := len(j.downloads) > 0
	if !j.usesSummaries() || downloadsMoreThanCharts {
		return "", false
	}
	parts := []string{g.Summaries.Setup, g.Namespace, cacheKey}
	for _, c := range j.charts {
		downloads, ok := c.Downloads()
		if !ok {
			return "", false
		}
		parts = append(parts, downloads)
	}
	return manifest.Hash(parts...), true
}

// summary lists the objects of an add-on. It returns nil if the output is not certain to be that of an
// add-on, so that later runs render the unit again.
func (out *Output) summary() *summary {
	// An answer to `lookup` hides the branches that another answer would take.
	dependsOnLookup := out.Answered != ""
	hiddenValuesMayAddMachines := out.Unbounded
	if hiddenValuesMayAddMachines || dependsOnLookup {
		return nil
	}
	var objects []summaryEntry
	for _, gap := range out.Gaps {
		if !gap.LeavesOutputUsable() { // The output is incomplete.
			return nil
		}
		if gap.IsUntracedAddOn() {
			continue // Its list matters only if the unit changes, and may have secret values as names.
		}
		for _, link := range gap.Listed { // further objects that the real output may have
			objects = append(objects, newSummaryEntry(link.Kind, link.Name))
		}
	}
	for _, o := range out.Objects {
		if !mattersOnlyByName(o.Object) {
			return nil
		}
		link := o.Link() // for a SealedSecret or ExternalSecret, this is the Secret that it makes
		if o.hasUnknownName() {
			objects = append(objects, newSummaryEntry(o.Kind, ""), newSummaryEntry(link.Kind, ""))
		} else {
			objects = append(objects, newSummaryEntry(o.Kind, o.Name), newSummaryEntry(link.Kind, link.Name))
		}
	}
	return &summary{Objects: lists.Distinct(objects)}
}

// hasUnknownName reports whether the name of an object, or of the Secret that it makes (spec.target.name),
// depends on a value that cannot be read.
func (o *Object) hasUnknownName() bool {
	if model.ContainsVariable(o.Name) {
		return true
	}
	// "spec" is also where an unknown part at the top level of the document is recorded.
	namesAndTheirParents := []string{"metadata", "metadata.name", "spec", "spec.target", "spec.target.name"}
	return slices.ContainsFunc(o.Opaque, func(unknown Opaque) bool {
		onlyDecidesExistence := unknown.Guard
		return !onlyDecidesExistence && slices.Contains(namesAndTheirParents, unknown.Field)
	})
}

// mattersOnlyByName reports whether rules and units can find an object only by its name. Approvals,
// Argo CD's cluster Secrets and the like are found by their labels or content, which a summary lacks.
func mattersOnlyByName(o *model.Object) bool {
	gk := o.GroupKind()
	switch {
	case manifest.IsApproval(o), IsClusterSecret(o), kinds.IsNodeConfig(o):
		return false
	case kinds.MachineRelated(o), install.InstallsController(o):
		return false
	case gk == model.CRDKind:
		_, group, _ := strings.Cut(o.Name, ".")
		return !kinds.IsMachineAPIGroup(group)
	}
	return manifest.ContentOf(gk) == manifest.ConfigMapsAndSecrets || BuiltInGroup(gk.Group)
}
