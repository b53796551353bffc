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

// missingInput is the first missing input that leaves it unknown whether machines roll. The verdict
// line names only this one, and the "not evaluated" notes list the others.
type missingInput struct {
	scope missingFor
	// description names the file, unit or object, and remedy says how to supply it.
	description, remedy string
	// note is the "not evaluated" note that the description is taken from, if any. isShortened is true
	// if the description lacks a part of it.
	note        model.NotEvaluated
	isShortened bool
	// unit is set if the scope is forUnit.
	unit Unit
}

// missingFor says what could not be evaluated for lack of the input: a unit (such as a HelmRelease), a
// pool, a changed object, or the input as a whole.
type missingFor int

const (
	forNothing missingFor = iota
	forUnit
	forPool
	forChange
	forInput
)

// The ids of "not evaluated" notes, grouped by what they leave unknown. The likeliest reason is first.
var (
	unitNoteIDs = []string{"patched"}
	poolNoteIDs = []string{
		"chart-and-values", "cluster-class", "class-missing", "template-missing", "template-added", "external-patches", "rollout-base", "ambiguous",
		"placeholder", "opaque-value", "cluster-api-version", "topology", "provider", "machines", "release-version", "unaccounted",
	}
	changeNoteIDs = []string{"unaccounted", "input"}
)

// findMissing returns the missing input to name in the verdict. Its texts come from the notes, because
// secrets are masked only there.
func (d *Check) findMissing(unknown []rollout.Rollout, changes []evaluate.Change) missingInput {
	for _, u := range d.unapprovedFirst(d.unrendered(changedUnits)) {
		if n, found := d.noteOfUnit(u); found {
			return missingInput{scope: forUnit, unit: u, description: u.briefFailure(), remedy: display.Clean(n.How)}
		}
	}

	if i := slices.IndexFunc(unknown, func(r rollout.Rollout) bool { return !mayBeDeleted(r) }); i >= 0 {
		aboutPool := func(n model.NotEvaluated) bool { return isPoolOrItsCluster(n.Object, unknown[i]) }
		if n, found := d.firstNote(poolNoteIDs, aboutPool); found {
			return newMissingInput(forPool, n)
		}
	}

	if len(changes) > 0 {
		if n, found := d.noteOfChange(changes[0]); found {
			return newMissingInput(forChange, n)
		}
	}

	for _, gap := range coverage.Of(d).Gaps(coverage.Rollouts, coverage.Whole) {
		if n, found := d.firstNote([]string{gap.ID}, func(n model.NotEvaluated) bool { return n.How == gap.How }); found {
			return newMissingInput(forInput, n)
		}
	}
	return missingInput{}
}

// unapprovedFirst moves the units that fail the check for lack of an approval to the front.
func (d *Check) unapprovedFirst(units []Unit) []Unit {
	needsApproval := map[model.ObjectRef]bool{}
	for _, f := range d.Findings() {
		if f.Object != nil && f.Suppressed == nil && gate.Approvable(f.Rule) {
			needsApproval[objectKey(f.Object)] = true
		}
	}

	var first, rest []Unit
	for _, u := range units {
		if needsApproval[u.objectKey()] {
			first = append(first, u)
		} else {
			rest = append(rest, u)
		}
	}
	return append(first, rest...)
}

func (d *Check) firstNote(ids []string, matches func(model.NotEvaluated) bool) (model.NotEvaluated, bool) {
	for _, id := range ids {
		for _, n := range d.Result.NotEvaluated {
			if n.ID == id && matches(n) {
				return n, true
			}
		}
	}
	return model.NotEvaluated{}, false
}

func objectKey(o *model.ObjectRef) model.ObjectRef {
	return model.ObjectRef{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}
}

func (u Unit) objectKey() model.ObjectRef {
	return model.ObjectRef{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name}
}

func objectKeyOfChange(c evaluate.Change) model.ObjectRef {
	return model.ObjectRef{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}
}

// longestBriefReason is the longest reason that a verdict quotes. It is enough for "its chart is
// remote", but not for the error of a template.
const longestBriefReason = 60

// briefFailure says in a few words that the unit was not rendered.
func (u Unit) briefFailure() string {
	text := u.title() + " could not be evaluated"
	if len(u.Reason) <= longestBriefReason {
		text = display.JoinNonEmpty(": ", text, u.Reason)
	}
	return display.Clean(text)
}

// noteOfUnit returns the note that says why a unit was not rendered. A chart or folder is not an
// object, so its note is found through its entry in Changes.
func (d *Check) noteOfUnit(u Unit) (model.NotEvaluated, bool) {
	if n, found := d.firstNote(unitNoteIDs, aboutObject(u.objectKey())); found {
		return n, true
	}

	for _, c := range d.Changes {
		if c.Type != evaluate.Unit || c.Note == nil || objectKeyOfChange(c) != u.objectKey() {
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
	return d.firstNote(changeNoteIDs, aboutObject(objectKeyOfChange(c)))
}

// aboutObject selects the notes about an object.
func aboutObject(object model.ObjectRef) func(model.NotEvaluated) bool {
	return func(n model.NotEvaluated) bool { return n.Object != nil && objectKey(n.Object) == object }
}

func isPoolOrItsCluster(o *model.ObjectRef, r rollout.Rollout) bool {
	if o == nil || o.Namespace != r.Namespace {
		return false
	}
	if o.Kind == "Cluster" {
		return r.Kind != document.NodePoolKind && o.Name == r.Cluster
	}
	return o.Kind == r.Kind && o.Name == r.Name
}

// longestReason keeps the error of a patch from filling the verdict or its next step.
const longestReason = 200

func newMissingInput(part missingFor, n model.NotEvaluated) missingInput {
	whole := display.Clean(n.Because)
	description := display.WithoutMiddle(whole, longestReason)
	return missingInput{scope: part, description: description, remedy: display.Clean(n.How), note: n, isShortened: description != whole}
}

// quotes reports whether the description and the remedy are the whole text of a note.
func (m missingInput) quotes(n model.NotEvaluated) bool {
	return !m.isShortened && m.note.Because == n.Because && m.note.How == n.How
}

// descriptionFor returns the description if the input is missing for that part, or else "".
func (m missingInput) descriptionFor(part missingFor) string {
	if m.scope != part {
		return ""
	}
	return m.description
}
