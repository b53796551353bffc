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
func (p *pool) withPendingTemplate(effects []effect) []effect {
	template := p.deployedTemplate()
	if !template.Exists() {
		return p.withPendingTemplateIfUnreadable(effects)
	}

	pending, _ := p.differsFromDeployedTemplate(p.stateBefore(), template)
	if pending == nodepool.No {
		return effects // the base has the deployed template, so comparing with the base is correct
	}
	if pending == nodepool.Unknown && !p.platformMayBeEdited() {
		return effects
	}

	differs, field := p.differsFromDeployedTemplate(p.stateAfter(), template)
	if differs == nodepool.No {
		return withTemplateRestored(effects)
	}

	effects = downgradeToUnknown(effects, editsTemplate)
	reason := templateDiffers.With(field)
	if differs == nodepool.Unknown {
		reason = templateMayDiffer.With(field)
	}
	return append(effects, effect{rolls: differs, kind: templateEdit, field: field, reason: reason})
}

// withPendingTemplateIfUnreadable handles a base that lacks the deployed template. It relies on the
// template's name and on traces of edits. Dumps often lack templates, so for a dump it assumes that the
// edit which stopped the pool changed nothing else.
func (p *pool) withPendingTemplateIfUnreadable(effects []effect) []effect {
	var reason wording.Reason
	switch {
	case p.deployedAgentTemplateNameMatches(p.old), !p.platformMayBeEdited():
		return effects
	case p.deployedAgentTemplateNameMatches(p.object):
		return withTemplateRestored(effects)
	case p.poolEditedWhileStopped():
		reason = editedWhileStopped
	case p.baseIsFromCluster() && p.existing.Workload != nil:
		w := p.existing.Workload
		reason = templateUnreadable.With(w.Infra, w.Template)
	case p.baseIsFromCluster() && !p.existing.Has.Workload:
		reason = workloadUnreadable
	}

	if !reason.IsZero() || p.stoppedByPlatformSettings() {
		effects = downgradeToUnknown(effects, editsTemplate)
	}
	if reason.IsZero() || mayRoll(effects) {
		return effects
	}
	return append(effects, effect{rolls: nodepool.Unknown, kind: templateEdit, reason: reason})
}

// withTemplateRestored cancels the template rollouts of a change that returns to the deployed template.
func withTemplateRestored(effects []effect) []effect {
	for i, e := range effects {
		if e.kind == templateEdit && e.rolls == nodepool.Yes {
			e.kind = ordinaryEdit
			effects[i] = e.revised(nodepool.No, wording.Unstored(", but the result is the machine template that is already deployed"))
		}
	}
	return effects
}

func editsTemplate(e effect) bool { return e.kind == templateEdit }

func (p *pool) knowsDeployedTemplate() bool {
	if p.deployedTemplate().Exists() {
		return true
	}
	return p.deployedAgentTemplateNameMatches(p.old) || p.deployedAgentTemplateNameMatches(p.object)
}
