package check

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// acceptedHarms are the kinds of harm that the approve command of a report accepts.
type acceptedHarms struct {
	deletion, possibleDeletion, scaleDown, removalFromArgoCD, rollout, unknownEffect bool
	// canRevert is true if some harm is certain, so that the author may not have intended the change.
	canRevert bool
}

func (d *Check) acceptedHarms() acceptedHarms {
	v, hasOwnStep := VerdictOf(d), d.hasOwnStep()
	isPending := func(r rollout.Rollout) bool { return r.Allowed == "" && gate.NeedsApproval(r) }
	harms := acceptedHarms{
		deletion: slices.ContainsFunc(v.Impact[Deleted], isPending),
		// If a pool certainly rolls, only a note says that it may be deleted too.
		possibleDeletion:  slices.ContainsFunc(d.NotEvaluated(), func(n model.NotEvaluated) bool { return n.ID == model.RemovalNoteID && hasOwnStep(n) }),
		scaleDown:         slices.ContainsFunc(v.gatedScaleDowns, func(r rollout.Rollout) bool { return r.Allowed == "" }),
		removalFromArgoCD: slices.ContainsFunc(v.unpruned, isPending),
		rollout:           slices.ContainsFunc(v.Impact[rollout.Yes], isPending) || slices.ContainsFunc(v.Impact[Later], isPending),
	}
	for _, r := range lists.Filter(v.unknown.pools, isPending) { // The finding of such a pool may be about its scale-down.
		harms.possibleDeletion = harms.possibleDeletion || mayBeDeleted(r)
		harms.unknownEffect = harms.unknownEffect || !mayBeDeleted(r)
	}
	for _, f := range lists.Filter(d.Findings(), d.isResolvedByApproval) {
		switch {
		case hasRemedy(f, model.RemedyRevert), v.unprunedObjects.has(f.Object):
			harms.canRevert = true
		case hasRemedy(f, model.RemedyKeepPool):
			harms.possibleDeletion = true
		default:
			harms.unknownEffect = true
		}
	}
	return harms
}

// names lists the harms, the worst first. It leaves out a possible deletion, with which the offer begins.
func (h acceptedHarms) names() []string {
	var names []string
	for _, harm := range []struct {
		isAccepted bool
		name       string
	}{
		{h.deletion, "the deletion of machines"},
		{h.scaleDown, "the scale-down"},
		{h.removalFromArgoCD, "the removal from Argo CD"},
		{h.rollout, "the rollout"},
		{h.unknownEffect, "its unknown effect on machines"},
	} {
		if harm.isAccepted {
			names = append(names, harm.name)
		}
	}
	return names
}

// approvalOffer begins the step with the approve command, and names every kind of harm that this accepts.
func (d *Check) approvalOffer() string {
	harms := d.acceptedHarms()
	revert := ""
	if harms.canRevert {
		revert = "If you do not intend this, revert the change. "
	}

	const mayDelete = "Only if you accept that the sync may delete the machines,"
	switch names := lists.JoinWithAnd(harms.names()); {
	case harms.possibleDeletion && names == "":
		return revert + mayDelete
	case harms.possibleDeletion:
		return revert + mayDelete + " and also accept " + names + ","
	case len(VerdictOf(d).brokenUnits) > 0:
		return revert + "Only if you mean to merge it without the repair, and accept " + cmp.Or(names, "that") + ","
	case harms.unknownEffect && !harms.deletion:
		return revert + "If you have reviewed the change, and accept " + names + ","
	case names == "":
		return revert + "To approve it,"
	case !harms.deletion:
		return revert + "To approve " + names + ","
	default:
		return revert + "To approve it, including " + names + ","
	}
}
