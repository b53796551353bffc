package check

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// ClusterSummary is the part of the `check` report about one Cluster: its change, and whether each of
// its pools rolls.
type ClusterSummary struct {
	namespace, name, folder string
	// Change is nil for a Cluster without a topology.
	Change   *CheckedCluster
	Rollouts []rollout.Rollout
	// Proviso qualifies "nothing rolls", as in " as far as is known". It is usually empty.
	Proviso string
}

// ClusterSummaries groups the changes and verdicts by Cluster, sorted by namespace and name.
func ClusterSummaries(d *Check) []ClusterSummary {
	type key struct{ namespace, name, folder string }
	var out []ClusterSummary
	index := map[key]int{}
	proviso := VerdictOf(d).Proviso()
	add := func(namespace, name, folder string) *ClusterSummary {
		k := key{namespace, name, folder}
		if _, seen := index[k]; !seen {
			index[k] = len(out)
			out = append(out, ClusterSummary{namespace: namespace, name: name, folder: folder, Proviso: proviso})
		}
		return &out[index[k]]
	}
	for i := range d.Clusters {
		add(d.Clusters[i].New.Namespace, d.Clusters[i].New.Name, d.Clusters[i].Folder).Change = &d.Clusters[i]
	}
	// Rollouts are sorted by Cluster, so each Cluster gets a subslice.
	for rest := d.Rollouts; len(rest) > 0; {
		first, n := &rest[0], 1
		for n < len(rest) && rest[n].Namespace == first.Namespace && rest[n].Cluster == first.Cluster && rest[n].Folder == first.Folder {
			n++
		}
		add(first.Namespace, first.Cluster, first.Folder).Rollouts = rest[:n:n]
		rest = rest[n:]
	}
	slices.SortFunc(out, func(a, b ClusterSummary) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name), cmp.Compare(a.folder, b.folder))
	})
	return out
}

// Later is the answer for a pool that rolls only at a scheduled time.
const Later rollout.Answer = "later"

// Deleted is the answer for a pool whose machines are removed without replacement.
const Deleted rollout.Answer = "deleted"

// AnswerOf returns r.Rolls, refined by Later and Deleted. A change that affects only new nodes is not a
// rollout.
func AnswerOf(r rollout.Rollout) rollout.Answer {
	switch {
	case r.How == gate.NewNodesOnly:
		return rollout.No
	case r.Rolls == rollout.Yes && r.How == rollout.Deleted:
		return Deleted
	case r.Rolls == rollout.No && !r.Due.IsZero():
		return Later
	}
	return r.Rolls
}

// PoolsWithAnswer returns the Cluster's pools for which AnswerOf is answer.
func (s ClusterSummary) PoolsWithAnswer(answer rollout.Answer) []rollout.Rollout {
	return filterByAnswer(s.Rollouts, answer)
}

func filterByAnswer(list []rollout.Rollout, answer rollout.Answer) []rollout.Rollout {
	return lists.Filter(list, func(r rollout.Rollout) bool { return AnswerOf(r) == answer })
}

// Title names the Cluster, or the namespace for pools without a Cluster.
func (s ClusterSummary) Title() string {
	name := "Cluster " + s.namespace + "/" + s.name
	if s.name == "" {
		name = "Namespace " + s.namespace
	}
	if s.folder != "" {
		name += " in " + s.folder
	}
	return name
}

// ChangeText describes the change of the Cluster itself. It is empty without a topology.
func (s ClusterSummary) ChangeText() string { return s.changeText("  ") }

func (s ClusterSummary) changeText(separator string) string {
	if s.Change == nil {
		return ""
	}
	kind := string(s.Change.Kind)
	if s.Change.Kind == topology.Unchanged {
		kind = "topology unchanged" // the rest of the Cluster may differ
	}
	return kind + separator + s.Change.Headline()
}

// isChanged reports whether the input changes the Cluster itself. Without a topology, that is assumed.
func (s ClusterSummary) isChanged() bool {
	return s.Change == nil || (s.Change.Reported() && s.Change.Kind != topology.Unchanged)
}

func (s ClusterSummary) anyPoolRolls() bool {
	return slices.ContainsFunc(s.Rollouts, rollout.Rollout.Replaces)
}

// WhyNotPlanned says why the Cluster's change has no upgrade plan, or returns "". Pools can roll
// although that change is refused, for example through a changed ClusterClass.
func (s ClusterSummary) WhyNotPlanned() string {
	if s.isRefused() && s.Change.Stuck == "" && s.anyPoolRolls() {
		return "refused: this change of the Cluster rolls nothing"
	}
	return s.Change.whyNotPlanned()
}

func (s ClusterSummary) isRefused() bool { return s.Change != nil && s.Change.Refused }

func (s ClusterSummary) isNewCluster() bool {
	return s.Change != nil && s.Change.Kind == topology.Create
}

// sharedCause is the first cause of a rollout (an edit, described by Text and found At), with all pools
// that have it. Via names the objects through which the edit reaches the machines.
type sharedCause struct {
	Text string
	Via  string
	// viaRepeatsText is true if Via names only the template whose field Text describes.
	viaRepeatsText bool
	At             model.Position
	// TemplateDifferences are the differences between the old and the newly referenced templates.
	TemplateDifferences []rollout.Cause
	Rollouts            []rollout.Rollout
}

// sharedCauses groups the affected pools by cause: deletions, then rollouts, then scheduled rollouts.
func (s ClusterSummary) sharedCauses() []sharedCause {
	return slices.Concat(sharedCausesOf(s.PoolsWithAnswer(Deleted)), sharedCausesOf(s.PoolsWithAnswer(rollout.Yes)), sharedCausesOf(s.PoolsWithAnswer(Later)))
}

func sharedCausesOf(list []rollout.Rollout) []sharedCause {
	type key struct {
		text, via      string
		at             model.Position
		viaRepeatsText bool
	}
	firstCause := func(r rollout.Rollout) key {
		edits := r.Edits()
		if len(edits) == 0 {
			return key{text: r.Summary()}
		}
		text, via := describeCause(r, edits[0])
		if !isRemoval(r, edits[0]) {
			text = r.Summary()
		}
		return key{text, via, edits[0].Position, isEditOfViaTemplate(edits[0])}
	}
	return lists.Map(lists.GroupBy(list, firstCause), func(same []rollout.Rollout) sharedCause {
		k := firstCause(same[0])
		return sharedCause{k.text, k.via, k.viaRepeatsText, k.at, templateDifferences(same[0]), same}
	})
}

// editsAfterFirst describes the further causes of the pools, for -o wide.
func (r sharedCause) editsAfterFirst() []string {
	var out []string
	for _, pool := range r.Rollouts {
		for i, c := range pool.Edits() {
			if i > 0 {
				out = append(out, c.Describe()+document.PlaceSuffix(c.Position))
			}
		}
	}
	return lists.Distinct(out)
}

const maxTemplateDifferences = 3

func (r sharedCause) templateDifferenceTexts(style display.Style) []string {
	shown := maxTemplateDifferences
	if style.Wide {
		shown = len(r.TemplateDifferences)
	}
	out := lists.Map(r.TemplateDifferences[:min(len(r.TemplateDifferences), shown)], func(c rollout.Cause) string {
		return "in " + strings.Join(c.Via, ", ") + ": " + c.Describe() + document.PlaceSuffix(c.Position)
	})
	if more := len(r.TemplateDifferences) - shown; more > 0 {
		out = append(out, "and "+display.Count(more, "more difference")+" in the template")
	}
	return out
}

// isShownInPlan reports whether the cause is a version change, which the upgrade steps already show.
func (s ClusterSummary) isShownInPlan(cause sharedCause) bool {
	if s.Change == nil || len(s.Change.Steps()) == 0 || len(cause.Rollouts[0].Because) == 0 {
		return false
	}
	path := cause.Rollouts[0].Because[0].Path
	return strings.HasPrefix(path, "spec.topology.") && strings.HasSuffix(path, ".version")
}

// unknownSize stands for the machines of pools whose size the input does not give.
const unknownSize = "all machines (number unknown)"

// machineCountText returns "6 machines", or "at least 6 machines" if the size of a pool is unknown.
func machineCountText(list []rollout.Rollout) string {
	n, hasUnknownSize := 0, false
	for _, r := range list {
		if r.Machines == nil {
			hasUnknownSize = true
		} else {
			n += *r.Machines
		}
	}
	switch {
	case hasUnknownSize && n == 0:
		return unknownSize
	case hasUnknownSize:
		return "at least " + display.Count(n, "machine")
	}
	return display.Count(n, "machine")
}

// labelWithSize returns a pool's label with its number of machines, such as "md-0 (3)".
func labelWithSize(r rollout.Rollout) string { return r.Label() + poolNotesSuffix(r) }

// poolNotesSuffix returns a text such as " (3, stuck)": the size, and anything unusual in the rollout.
func poolNotesSuffix(r rollout.Rollout) string {
	var notes []string
	if r.Machines != nil {
		notes = append(notes, display.Thousands(*r.Machines))
	}
	if r.Replaces() && !slices.Contains([]string{"", rollout.Replace, rollout.ReplaceUnlessUpdated, rollout.Deleted}, r.How) {
		notes = append(notes, r.How)
	}
	if at := r.Due.Format(time.RFC3339); AnswerOf(r) == Later { // Due is the time of a scheduled rollout
		notes = append(notes, "at "+at)
	} else if r.Replaces() && !r.Due.IsZero() {
		notes = append(notes, "again at "+at)
	}
	if r.Stuck {
		notes = append(notes, "stuck")
	}
	if len(notes) == 0 {
		return ""
	}
	return " (" + strings.Join(notes, ", ") + ")"
}

// UpdateExtensionCaveat returns a suffix if an extension may update any of the pools in place.
func UpdateExtensionCaveat(list []rollout.Rollout) string {
	if slices.ContainsFunc(list, func(r rollout.Rollout) bool { return r.How == rollout.ReplaceUnlessUpdated }) {
		return ", unless an extension updates them in place"
	}
	return ""
}

// namesWithSizes returns a text such as "shop/control-plane (3), shop/md-0 (3)".
func namesWithSizes(list []rollout.Rollout) string {
	var parts []string
	for _, r := range list {
		parts = append(parts, nameAmong(r, list)+poolNotesSuffix(r))
	}
	return strings.Join(parts, ", ")
}

// nameAmong names a pool, with its namespace if among has a Cluster of the same name in another one.
func nameAmong(r rollout.Rollout, among []rollout.Rollout) string {
	if r.Kind == document.NodePoolKind || r.Kind == "Cluster" {
		return display.JoinNonEmpty(" in ", r.Kind+" "+r.Namespace+"/"+r.Label(), r.Folder)
	}

	name := verdict.ShortName(&r)
	if r.Folder != "" {
		return name + " in " + r.Folder
	}
	if r.Group != "" { // the name has the namespace already
		return name
	}
	for _, other := range among {
		if other.Owner() == r.Owner() && other.Namespace != r.Namespace {
			return r.Namespace + "/" + name
		}
	}
	return name
}

// fullName returns NAMESPACE/NAME or, for a pool in a topology, NAMESPACE/CLUSTER/ENTRY.
func fullName(r rollout.Rollout) string {
	if r.Group != "" {
		return display.JoinNonEmpty(" in ", verdict.ShortName(&r), r.Folder)
	}
	return display.JoinNonEmpty(" in ", wording.Pool(display.JoinNonEmpty("/", r.Namespace, r.Cluster), r.Label()), r.Folder)
}
