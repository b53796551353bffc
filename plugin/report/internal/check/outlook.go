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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// Outlook is one Cluster with what becomes of its machines.
type Outlook struct {
	namespace, name, folder string
	// Change is nil for a Cluster without a topology.
	Change   *CheckedCluster
	Rollouts []rollout.Rollout
	// Proviso is that of the check.
	Proviso string
}

// Outlooks joins changes and verdicts by Cluster, in the order of their names.
func Outlooks(d *Check) []Outlook {
	type key struct{ namespace, name, folder string }
	at, out := map[key]int{}, []Outlook(nil)
	proviso := VerdictOf(d).Proviso()
	add := func(namespace, name, folder string) *Outlook {
		k := key{namespace, name, folder}
		if _, seen := at[k]; !seen {
			at[k], out = len(out), append(out, Outlook{namespace: namespace, name: name, folder: folder, Proviso: proviso})
		}
		return &out[at[k]]
	}
	for i := range d.Clusters {
		add(d.Clusters[i].New.Namespace, d.Clusters[i].New.Name, d.Clusters[i].Folder).Change = &d.Clusters[i]
	}
	for rest := d.Rollouts; len(rest) > 0; {
		first, n := &rest[0], 1
		for n < len(rest) && rest[n].Namespace == first.Namespace && rest[n].Cluster == first.Cluster && rest[n].Folder == first.Folder {
			n++
		}
		add(first.Namespace, first.Cluster, first.Folder).Rollouts = rest[:n:n]
		rest = rest[n:]
	}
	slices.SortFunc(out, func(a, b Outlook) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name), cmp.Compare(a.folder, b.folder))
	})
	return out
}

// Later is the answer about machines that the change replaces at a set time alone.
const Later rollout.Answer = "later"

// Deleted is the answer about machines that go without replacement.
const Deleted rollout.Answer = "deleted"

// AnswerOf also tells deletions and later rollouts apart. A change for new nodes only is no rollout.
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

// Which are the verdicts with an answer.
func (s Outlook) Which(answer rollout.Answer) []rollout.Rollout {
	return answered(s.Rollouts, answer)
}

func answered(list []rollout.Rollout, answer rollout.Answer) []rollout.Rollout {
	return lists.Filter(list, func(r rollout.Rollout) bool { return AnswerOf(r) == answer })
}

// Title names the Cluster and what its change is about.
func (s Outlook) Title() string {
	name := "Cluster " + s.namespace + "/" + s.name
	if s.name == "" {
		name = "Namespace " + s.namespace
	}
	if s.folder != "" {
		name += " in " + s.folder
	}
	return name
}

// About is what the change does to the Cluster itself, empty for plain objects.
func (s Outlook) About() string { return s.about("  ") }

func (s Outlook) about(separator string) string {
	if s.Change == nil {
		return ""
	}
	kind := string(s.Change.Kind)
	if s.Change.Kind == topology.Unchanged {
		kind = "topology unchanged" // the rest of the Cluster may differ
	}
	return kind + separator + s.Change.Headline()
}

// changed reports whether the input changes the Cluster itself.
func (s Outlook) changed() bool {
	return s.Change == nil || (s.Change.Reported() && s.Change.Kind != topology.Unchanged)
}

// rolls reports whether machines are replaced, be it of pools that no topology makes.
func (s Outlook) rolls() bool { return slices.ContainsFunc(s.Rollouts, rollout.Rollout.Replaces) }

// Fate is that of the change of the Cluster, which pools of other owners do not share,
// nor those that a changed class reaches.
func (s Outlook) Fate() string {
	if s.refused() && s.Change.Stuck == "" && s.rolls() {
		return "refused: this change of the Cluster rolls nothing"
	}
	return s.Change.fate()
}

// refused reports whether nothing of the change happens.
func (s Outlook) refused() bool { return s.Change != nil && s.Change.Refused }

// creates reports whether there is no machine yet that could be replaced.
func (s Outlook) creates() bool { return s.Change != nil && s.Change.Kind == topology.Create }

// reason is what several verdicts have in common.
type reason struct {
	Text string
	Via  string
	At   model.Position
	// Inside is what differs in the templates that the cause names anew.
	Inside   []rollout.Cause
	Rollouts []rollout.Rollout
}

// reasons groups what rolls by its first cause, first what rolls now.
func (s Outlook) reasons() []reason {
	return slices.Concat(reasons(s.Which(Deleted)), reasons(s.Which(rollout.Yes)), reasons(s.Which(Later)))
}

func reasons(list []rollout.Rollout) []reason {
	type key struct {
		text, via string
		at        model.Position
	}
	first := func(r rollout.Rollout) key {
		edits := r.Edits()
		if len(edits) == 0 {
			return key{text: r.Summary()}
		}
		text, via := describeCause(r, edits[0])
		if !isRemoval(r, edits[0]) {
			text = r.Summary()
		}
		return key{text, via, edits[0].Position}
	}
	return lists.Map(lists.Groups(list, first), func(same []rollout.Rollout) reason {
		k := first(same[0])
		return reason{k.text, k.via, k.at, furtherInside(same[0]), same}
	})
}

// further are the edits after the first one, of all pools.
func (r reason) further() []string {
	var out []string
	for _, pool := range r.Rollouts {
		for i, c := range pool.Edits() {
			if i > 0 {
				out = append(out, c.Describe()+document.Placed(c.Position))
			}
		}
	}
	return lists.Distinct(out)
}

// fewInside is how many differences of a template are told in a text.
const fewInside = 3

// inside are the texts of what differs in templates.
func (r reason) inside(style display.Style) []string {
	shown := fewInside
	if style.Wide {
		shown = len(r.Inside)
	}
	out := lists.Map(r.Inside[:min(len(r.Inside), shown)], func(c rollout.Cause) string {
		return "in " + strings.Join(c.Via, ", ") + ": " + c.Describe() + document.Placed(c.Position)
	})
	if more := len(r.Inside) - shown; more > 0 {
		out = append(out, "and "+display.Count(more, "more difference")+" in it")
	}
	return out
}

// planned reports whether the steps of the plan show what a cause makes roll.
func (s Outlook) planned(why reason) bool {
	if s.Change == nil || len(s.Change.Steps()) == 0 || len(why.Rollouts[0].Because) == 0 {
		return false
	}
	path := why.Rollouts[0].Because[0].Path
	return strings.HasPrefix(path, "spec.topology.") && strings.HasSuffix(path, ".version")
}

// unknownSize stands for the number of machines where no size is known.
const unknownSize = "an unknown number of machines"

// machines counts those of verdicts: "6 machines", "at least 6 machines" where the
// size of a pool is not known.
func machines(list []rollout.Rollout) string {
	n, open := 0, false
	for _, r := range list {
		if r.Machines == nil {
			open = true
		} else {
			n += *r.Machines
		}
	}
	switch {
	case open && n == 0:
		return unknownSize
	case open:
		return "at least " + display.Count(n, "machine")
	}
	return display.Count(n, "machine")
}

// sized is the label of a verdict with its number of machines: "md-0 (3)".
func sized(r rollout.Rollout) string { return r.Label() + sizeNote(r) }

func sizeNote(r rollout.Rollout) string {
	var notes []string
	if r.Machines != nil {
		notes = append(notes, display.Thousands(*r.Machines))
	}
	if r.Replaces() && !slices.Contains([]string{"", rollout.Replace, rollout.ReplaceUnlessUpdated, rollout.Deleted}, r.How) {
		notes = append(notes, r.How)
	}
	if at := r.Due.Format(time.RFC3339); AnswerOf(r) == Later {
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

// Extended says, once for many, that an extension may update machines in place.
func Extended(list []rollout.Rollout) string {
	if slices.ContainsFunc(list, func(r rollout.Rollout) bool { return r.How == rollout.ReplaceUnlessUpdated }) {
		return ", unless an update extension takes them"
	}
	return ""
}

// summed names the verdicts with their Clusters and sizes: "shop/control-plane (3), shop/md-0 (3)".
func summed(list []rollout.Rollout) string {
	var parts []string
	for _, r := range list {
		parts = append(parts, nameAmong(r, list)+sizeNote(r))
	}
	return strings.Join(parts, ", ")
}

// nameAmong names a pool, with the namespace where the Cluster of another one is called the same.
func nameAmong(r rollout.Rollout, among []rollout.Rollout) string {
	if r.Kind == document.NodePoolKind || r.Kind == "Cluster" {
		return r.Kind + " " + r.Namespace + "/" + r.Label()
	}

	name := wording.Pool(r.Owner(), r.Label())
	if r.Folder != "" {
		return name + " in " + r.Folder
	}
	for _, other := range among {
		if other.Owner() == r.Owner() && other.Namespace != r.Namespace {
			return r.Namespace + "/" + name
		}
	}
	return name
}

// fullName is "prod/shop/web".
func fullName(r rollout.Rollout) string {
	return display.Joined(" in ", wording.Pool(display.Joined("/", r.Namespace, r.Cluster), r.Label()), r.Folder)
}
