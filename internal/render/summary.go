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

// Most releases are add-ons, which hold nothing that a pool depends on except by name. Once a
// render has shown that, a later comparison need not render the same release again.

// Summaries keeps from run to run what add-on releases were found to hold.
type Summaries struct {
	// Setup covers all that a render depends on besides its unit: this program and its options.
	Setup string
	// Load returns nil for an entry that is missing or damaged. Both are called concurrently.
	Load  func(key string) []byte
	Store func(key string, entry []byte)
}

// summary lists the objects of an add-on release. It has no value of any of them.
type summary struct {
	Objects []heldObject `json:"objects"`
}

type heldObject struct {
	Kind string `json:"kind"`
	// Name is a digest, since a chart may put any value into a name. It is empty if the name is not known.
	Name string `json:"name,omitempty"`
}

func held(kind, name string) heldObject {
	if name == "" {
		return heldObject{Kind: kind}
	}
	return heldObject{Kind: kind, Name: manifest.Hash(name)}
}

// Names is a set of objects that something depends on, by kind and name.
type Names struct {
	set map[heldObject]bool
	// anyOf are the kinds of which every object counts.
	anyOf []string
}

// NamesOf makes such a set, with all objects of some kinds. Namespaces do not count.
func NamesOf(refs []model.Reference, anyOf ...string) Names {
	names := Names{set: map[heldObject]bool{}, anyOf: anyOf}
	for _, ref := range refs {
		if ref.Name != "" {
			names.set[held(ref.Kind, ref.Name)] = true
			names.set[held(ref.Kind, "")] = true
		}
	}
	return names
}

func (s *summary) holdsAny(names Names) bool {
	return slices.ContainsFunc(s.Objects, func(o heldObject) bool { return names.set[o] || slices.Contains(names.anyOf, o.Kind) })
}

// Recall looks for the summaries of some units. It may download their charts, but loads none.
func Recall(units []*Unit) {
	parallel.Each(fetch.ParallelDownloads, units, func(_ int, u *Unit) {
		if u.node != nil {
			u.node.recall()
		}
	})
}

// IsAddOn reports whether a pending unit has been recalled to hold nothing machine-related and no unit.
func (u *Unit) IsAddOn() bool { return u.node != nil && u.node.summary != nil }

// MayHold is false for an add-on that has none of the names.
func (u *Unit) MayHold(names Names) bool { return !u.IsAddOn() || u.node.summary.holdsAny(names) }

// recall returns the summary of a unit that is not rendered yet, nil if there is none.
func (r *Recipe) recall() *summary {
	if r.recalled || r.output != nil {
		return r.summary
	}
	r.recalled = true
	key, ok := r.summaryKey(r.cacheKey())
	if !ok {
		return nil
	}
	entry := r.Graph.Summaries.Load(key)
	if s := new(summary); json.Unmarshal(entry, s) == nil {
		r.summary = s
	}
	return r.summary
}

type rememberedKey string

// remember stores the summary of a rendered unit, if it is an add-on.
func (r *Recipe) remember(cacheKey string) {
	if r.Graph.Summaries == nil || len(r.charts) == 0 || r.summary != nil {
		return
	}
	OncePerRenderer(r.Graph, rememberedKey(cacheKey), func() bool {
		s := r.output.summary()
		if s == nil {
			return false
		}
		key, ok := r.summaryKey(cacheKey)
		if ok {
			entry, _ := json.Marshal(s) // it has only strings
			r.Graph.Summaries.Store(key, entry)
		}
		return ok
	})
}

// summaryKey adds to the key of a recipe what holds for one run, but not for the next: the
// content of its downloads. It is not ok unless those are all charts, and at hand.
func (r *Recipe) summaryKey(cacheKey string) (key string, ok bool) {
	g := r.Graph
	if g.Summaries == nil || len(r.charts) == 0 || len(r.downloads) > 0 {
		return "", false
	}
	parts := []string{g.Summaries.Setup, g.Namespace, cacheKey}
	for _, c := range r.charts {
		downloads, ok := c.Downloads()
		if !ok {
			return "", false
		}
		parts = append(parts, downloads)
	}
	return manifest.Hash(parts...), true
}

// summary returns nil unless the output is that of an add-on, whatever its hidden inputs are.
func (out *Output) summary() *summary {
	// An answer to `lookup` hides the branches that another answer would take.
	if out.Unbounded || out.Answered != "" {
		return nil
	}
	var objects []heldObject
	for _, gap := range out.Gaps {
		if gap.Cause != Latent {
			return nil
		}
		for _, link := range gap.Holds {
			objects = append(objects, held(link.Kind, link.Name))
		}
	}
	for _, o := range out.Objects {
		if !mattersOnlyByName(o.Object) {
			return nil
		}
		link := o.Link()
		if o.hasOpenName() {
			objects = append(objects, held(o.Kind, ""), held(link.Kind, ""))
		} else {
			objects = append(objects, held(o.Kind, o.Name), held(link.Kind, link.Name))
		}
	}
	return &summary{Objects: lists.Distinct(objects)}
}

func (o *Object) hasOpenName() bool {
	if model.HoldsPlaceholder(o.Name) {
		return true
	}
	// An unknown part of a whole document counts as its spec.
	aroundName := []string{"metadata", "metadata.name", "spec", "spec.target", "spec.target.name"}
	return slices.ContainsFunc(o.Opaque, func(field Opaque) bool { return !field.Guard && slices.Contains(aroundName, field.Field) })
}

// mattersOnlyByName lists the objects that no rule and no unit finds unless it has their name.
func mattersOnlyByName(o *model.Object) bool {
	_, isApproval := o.Label(manifest.ApprovalLabel)
	gk := o.GroupKind()
	switch {
	case isApproval, IsClusterSecret(o), kinds.IsNodeConfig(o):
		return false
	case kinds.MachineRelated(o), install.Defines(o):
		return false
	case gk == manifest.CRD:
		_, group, _ := strings.Cut(o.Name, ".")
		return !kinds.InAPI(group)
	}
	return manifest.ContentOf(gk) == manifest.Values || BuiltInGroup(gk.Group)
}
