package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// missingInput is the first thing for lack of which a verdict is unknown. The findings and
// notes of the report have the others.
type missingInput struct {
	about missingFor
	// what names the file, unit or object, and step says how to supply it.
	what, step string
}

// missingFor is the part of the verdict that a missing input explains.
type missingFor int

const (
	forNothing missingFor = iota
	forUnit
	forPool
	forChange
	forInput
)

// Ids of what was not evaluated, by what they leave unknown. The likeliest reason is first.
var (
	unitNotes = []string{"patched"}
	poolNotes = []string{
		"cluster-class", "class-missing", "template-missing", "template-added", "external-patches", "rollout-base", "ambiguous",
		"placeholder", "opaque-value", "cluster-api-version", "topology", "provider", "machines", "release-version", "unaccounted",
	}
	changeNotes = []string{"unaccounted", "input"}
)

// findMissing reads the notes, and not the gaps behind them, because only notes are masked.
func (d *Check) findMissing(unknown []rollout.Rollout, changes []evaluate.Change) missingInput {
	for _, u := range d.unapprovedFirst(d.unrendered(true)) {
		if n, found := d.noteOfUnit(u); found {
			return missingInput{about: forUnit, what: u.brief(), step: display.Clean(n.How)}
		}
	}

	if i := slices.IndexFunc(unknown, func(r rollout.Rollout) bool { return !mayBeDeleted(r) }); i >= 0 {
		aboutPool := func(n model.NotEvaluated) bool { return isAbout(n.Object, unknown[i]) }
		if n, found := d.firstNote(poolNotes, aboutPool); found {
			return missingOf(forPool, n)
		}
	}

	if len(changes) > 0 {
		if n, found := d.noteOfChange(changes[0]); found {
			return missingOf(forChange, n)
		}
	}

	for _, gap := range coverage.Of(d).Gaps(coverage.Rollouts, coverage.Whole) {
		if n, found := d.firstNote([]string{gap.ID}, func(n model.NotEvaluated) bool { return n.How == gap.How }); found {
			return missingOf(forInput, n)
		}
	}
	return missingInput{}
}

// unapprovedFirst puts the units first for which the gate fails.
func (d *Check) unapprovedFirst(units []Unit) []Unit {
	refused := map[model.ObjectRef]bool{}
	for _, f := range d.Findings() {
		if f.Object != nil && f.Suppressed == nil && gate.Approvable(f.Rule) {
			refused[identity(f.Object)] = true
		}
	}

	var first, rest []Unit
	for _, u := range units {
		if refused[u.identity()] {
			first = append(first, u)
		} else {
			rest = append(rest, u)
		}
	}
	return append(first, rest...)
}

func (d *Check) firstNote(ids []string, fits func(model.NotEvaluated) bool) (model.NotEvaluated, bool) {
	for _, id := range ids {
		for _, n := range d.Result.NotEvaluated {
			if n.ID == id && fits(n) {
				return n, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

func identity(o *model.ObjectRef) model.ObjectRef {
	return model.ObjectRef{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}

func (u Unit) identity() model.ObjectRef {
	return model.ObjectRef{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name}
}

func identityOfChange(c evaluate.Change) model.ObjectRef {
	return model.ObjectRef{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}
}

// longestBriefReason admits "its chart is remote", but not the error of a template.
const longestBriefReason = 60

// brief tells of an unrendered unit in the verdict. Its finding or note tells of it in full.
func (u Unit) brief() string {
	text := u.title() + " could not be evaluated"
	if len(u.Reason) <= longestBriefReason {
		text = display.Joined(": ", text, u.Reason)
	}
	return display.Clean(text)
}

// noteOfUnit says why a unit was not rendered. A chart or a folder has no object to name it by.
func (d *Check) noteOfUnit(u Unit) (model.NotEvaluated, bool) {
	if n, found := d.firstNote(unitNotes, aboutObject(u.identity())); found {
		return n, true
	}

	for _, c := range d.Changes {
		if c.Type != evaluate.Unit || c.Note == nil || identityOfChange(c) != u.identity() {
			continue
		}
		return *c.Note, true
	}
	return model.NotEvaluated{}, false
}

// noteOfChange says why a changed object or file was not evaluated.
func (d *Check) noteOfChange(c evaluate.Change) (model.NotEvaluated, bool) {
	if c.Note != nil {
		return *c.Note, true
	}
	return d.firstNote(changeNotes, aboutObject(identityOfChange(c)))
}

// aboutObject selects the notes about an object.
func aboutObject(object model.ObjectRef) func(model.NotEvaluated) bool {
	return func(n model.NotEvaluated) bool { return n.Object != nil && identity(n.Object) == object }
}

// isAbout reports whether an object is the pool, or its Cluster.
func isAbout(o *model.ObjectRef, r rollout.Rollout) bool {
	if o == nil || o.Namespace != r.Namespace {
		return false
	}
	if o.Kind == "Cluster" {
		return r.Kind != document.NodePoolKind && o.Name == r.Cluster
	}
	return o.Kind == r.Kind && o.Name == r.Name
}

// longestReason keeps the error of a patch from filling the verdict.
const longestReason = 200

func missingOf(about missingFor, n model.NotEvaluated) missingInput {
	what := display.WithoutMiddle(display.Clean(n.Because), longestReason)
	return missingInput{about: about, what: what, step: display.Clean(n.How)}
}

// explaining is what is missing, if that explains a part of the verdict.
func (m missingInput) explaining(part missingFor) string {
	if m.about != part {
		return ""
	}
	return m.what
}
