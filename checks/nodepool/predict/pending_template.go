package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// withPendingTemplate corrects the effects of a change that resumes a pool, for edits of the machine
// template that the stopped or paused operator has not applied. No condition reports such edits.
//
// Suppose that one edit set a refused release, and changed instanceType from m6i.xlarge to m6i.4xlarge.
// A change that only restores the release replaces the nodes, although it does not edit instanceType.
// One that restores both replaces none, although it does. effects come from a comparison with the existing
// NodePool (the base), so they are wrong in both cases.
func (p *pool) withPendingTemplate(effects []effect) []effect {
	template := p.deployedTemplate()
	if !template.Exists() {
		return p.withPendingTemplateIfUnreadable(effects)
	}

	baseHasPendingEdit, _ := p.differsFromDeployedTemplate(p.stateBefore(), template)
	if baseHasPendingEdit == nodepool.No {
		return effects // the base has the deployed template, so comparing with the base is correct
	}
	if baseHasPendingEdit == nodepool.Unknown && p.platformUneditedSinceStop() {
		return effects
	}

	differs, field := p.differsFromDeployedTemplate(p.stateAfter(), template)
	if differs == nodepool.No {
		return withTemplateRestored(effects)
	}

	// The comparison with the deployed template now decides, and no longer that with the base.
	effects = downgradeToUnknown(effects, editsTemplate)
	reason := templateDiffers.With(field)
	if differs == nodepool.Unknown {
		reason = templateMayDiffer.With(field)
	}
	return append(effects, effect{rolls: differs, kind: templateEdit, field: field, reason: reason})
}

// platformUneditedSinceStop reports whether managedFields show that the platform settings, from which the
// template is made, were last written before the operator stopped. Then no edit of them is pending.
func (p *pool) platformUneditedSinceStop() bool { return !p.platformMayBeEdited() }

// withPendingTemplateIfUnreadable handles a base that lacks the deployed template. On the Agent platform,
// the hash in the template's name still shows which spec it was made from. On other platforms, a pending
// edit can only be suspected.
func (p *pool) withPendingTemplateIfUnreadable(effects []effect) []effect {
	if p.deployedAgentTemplateNameMatches(p.before) || p.platformUneditedSinceStop() {
		return effects // no edit is pending
	}
	if p.deployedAgentTemplateNameMatches(p.after) {
		return withTemplateRestored(effects)
	}

	reason, suspected := p.suspectsPendingTemplate()
	if suspected || p.stoppedByPlatformSettings() {
		effects = downgradeToUnknown(effects, editsTemplate) // the new edits may only revert the pending one
	}
	if suspected && !mayRoll(effects) {
		return append(effects, effect{rolls: nodepool.Unknown, kind: templateEdit, reason: reason})
	}
	return effects
}

// suspectsPendingTemplate says why an edit may be pending. A live cluster should have provided the
// template, so its absence is reason enough. Dumps often lack templates, so for a dump it assumes that the
// edit which stopped the pool changed nothing else.
func (p *pool) suspectsPendingTemplate() (reason wording.Reason, suspected bool) {
	workload, listedAllWorkloads := p.basePool.Workload, p.basePool.Has.Workload
	switch {
	case p.poolEditedWhileStopped():
		return editedWhileStopped, true
	case p.baseIsFromCluster() && workload != nil:
		return templateUnreadable.With(workload.Infra, workload.Template), true
	case p.baseIsFromCluster() && !listedAllWorkloads:
		return workloadUnreadable, true
	}
	return wording.Reason{}, false
}

// withTemplateRestored cancels the template rollouts of a change that returns to the deployed template.
func withTemplateRestored(effects []effect) []effect {
	for i, e := range effects {
		if e.kind == templateEdit && e.rolls == nodepool.Yes {
			e.kind = ordinaryEdit
			appendedClause := wording.Unstored(", but the result is the machine template that is already deployed")
			effects[i] = e.withAnswer(nodepool.No, appendedClause)
		}
	}
	return effects
}

func editsTemplate(e effect) bool { return e.kind == templateEdit }

func (p *pool) knowsDeployedTemplate() bool {
	if p.deployedTemplate().Exists() {
		return true
	}
	return p.deployedAgentTemplateNameMatches(p.before) || p.deployedAgentTemplateNameMatches(p.after)
}
