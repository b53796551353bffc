package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// findMissing picks the one missing input that the top of the report names, if it is unknown whether
// machines roll.
//
// One omission usually leaves several "not evaluated" notes. If a chart was not downloaded, its HelmRelease
// is not rendered, and whatever depends on its objects is unknown too. The user should repair the start of
// that chain, so the search goes from rendering to pools to changed objects.
//
// The texts come from the notes, because secrets are masked only there.
func (d *Check) findMissing(unknownPools []rollout.Rollout, unevaluated []evaluate.Change) missingInput {
	for _, u := range d.unapprovedFirst(d.changedUnrenderedUnits()) {
		if note, found := d.noteOfUnit(u); found {
			return missingInput{scope: missingForUnit, unit: u, description: u.briefReason(), note: note}
		}
	}
	if note, found := d.noteOfFirstPool(unknownPools); found {
		return newMissingInput(missingForPool, note)
	}
	if len(unevaluated) > 0 {
		if note, found := d.noteOfChange(unevaluated[0]); found {
			return newMissingInput(missingForChange, note)
		}
	}
	if note, found := d.noteOfAllPools(); found {
		return newMissingInput(missingForAllPools, note)
	}
	return missingInput{scope: nothingMissing}
}

// unapprovedFirst moves the units that fail the check for lack of an approval to the front.
func (d *Check) unapprovedFirst(units []Unit) []Unit {
	isUnapproved := map[model.ObjectRef]bool{}
	for _, f := range d.Findings() {
		if f.Object != nil && f.Suppressed == nil && gate.Approvable(f.Rule) {
			isUnapproved[f.Object.Key()] = true
		}
	}

	var first, rest []Unit
	for _, u := range units {
		if isUnapproved[u.objectKey()] {
			first = append(first, u)
		} else {
			rest = append(rest, u)
		}
	}
	return append(first, rest...)
}

// noteOfUnit returns the note that says why a unit, such as a HelmRelease, was not rendered. A chart or
// folder is not an object, so its note is found through its entry in Changes.
func (d *Check) noteOfUnit(u Unit) (model.NotEvaluated, bool) {
	if note, found := d.firstNote(unitNoteIDs, aboutObject(u.objectKey())); found {
		return note, true
	}
	for _, c := range d.Changes {
		isThisUnit := c.Type == evaluate.Unit && objectKeyOfChange(c) == u.objectKey()
		if isThisUnit && c.Note != nil {
			return *c.Note, true
		}
	}
	return model.NotEvaluated{}, false
}

// noteOfFirstPool returns the note that says why the first pool is unknown. It skips the pools that may be
// deleted, for which the report gives a cause instead.
func (d *Check) noteOfFirstPool(unknownPools []rollout.Rollout) (model.NotEvaluated, bool) {
	for _, r := range unknownPools {
		if !mayBeDeleted(r) {
			return d.firstNote(poolNoteIDs, func(n model.NotEvaluated) bool { return isPoolOrItsCluster(n.Object, r) })
		}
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

// noteOfAllPools returns the report's masked copy of the first note about input that any pool may depend on.
func (d *Check) noteOfAllPools() (model.NotEvaluated, bool) {
	for _, unmasked := range d.missingEssentialInput() {
		hasSameAdvice := func(n model.NotEvaluated) bool { return n.How == unmasked.How }
		if note, found := d.firstNote([]string{unmasked.ID}, hasSameAdvice); found {
			return note, true
		}
	}
	return model.NotEvaluated{}, false
}

// The ids of "not evaluated" notes, grouped by what they leave unknown. The likeliest reason is first.
var (
	unitNoteIDs = []string{"patched"}
	poolNoteIDs = []string{
		model.IntermediateStateNoteID, "feature-gate-state", "cluster-class", "class-missing", "template-missing", "template-added", "external-patches", "rollout-base", "ambiguous",
		"opaque-value", "placeholder", "cluster-api-version", "topology", "provider", "machines", "unaccounted", "release-version",
	}
	changeNoteIDs = []string{"unaccounted", "input"}
)

// firstNote returns a matching note. Of several, it takes the one whose id comes first in ids.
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

func (u Unit) objectKey() model.ObjectRef {
	return model.ObjectRef{Kind: u.Kind, Namespace: u.Namespace, Name: u.Name}
}

func objectKeyOfChange(c evaluate.Change) model.ObjectRef {
	return model.ObjectRef{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}
}

// aboutObject selects the notes about an object.
func aboutObject(object model.ObjectRef) func(model.NotEvaluated) bool {
	return func(n model.NotEvaluated) bool { return n.Object != nil && n.Object.Key() == object }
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
