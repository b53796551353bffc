package compare

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// providerChange is a change to a control plane other than kubeadm's, or to a MachinePool and its
// related objects. The provider's controller is not compiled in, so the embedded Kind, which describes
// that controller as data, gives the verdict: whether machines are replaced.
type providerChange struct {
	*provider.Kind
	old, new provider.State
	tracked  []trackedObject
}

// trackedObject is an edited object whose edits may cause the verdict, with its new content.
type trackedObject struct {
	editedObject
	content engine.Object
}

// trackObject returns an object's old and new content, and records it in c as a possible cause. An
// object that only the old or only the new state has, or whose change admission refuses, counts as unchanged.
func (m *assessment) trackObject(c *providerChange, old, changed *model.Object) (before, after engine.Object) {
	onBothSides := old != nil && changed != nil
	mayChange := onBothSides && old != changed
	if !mayChange || m.isObjectRefused(changed) {
		content := m.oldStore.data(cmp.Or(old, changed))
		return content, content
	}

	after = m.newStore.data(changed)
	if after != nil {
		c.tracked = append(c.tracked, trackedObject{editedObject{old: old, new: changed}, after})
	}
	return m.oldStore.data(old), after
}

// compareControlPlane fills in the verdict of a control plane other than kubeadm's. If the change only
// ends a pause or OnDelete (resumeReason), the existing Machines decide whether it rolls.
func (m *assessment) compareControlPlane(p *pool) {
	c := &providerChange{Kind: provider.ControlPlane(p.Group, p.Kind)}
	c.old.Object, c.new.Object = m.trackObject(c, p.old, p.new)
	m.applyProviderVerdict(p, c)
	resumeReason := m.standaloneResumeReason(p)
	resumes := p.Rolls == No && !resumeReason.IsZero()
	if resumes && c.HasMachines() {
		m.checkOutdatedMachines(p, c, resumeReason)
	}
}

// checkOutdatedMachines makes a control plane roll if the change unpauses it and it has outdated Machines.
func (m *assessment) checkOutdatedMachines(p *pool, c *providerChange, resumeReason wording.Reason) {
	machines := m.childrenByOwner[p.new.Reference()]
	allKnown := len(machines) > 0
	outdated := 0
	how := InPlace
	for _, o := range machines {
		changes, complete := c.Outdated(c.new.Object, provider.Machine{
			Machine: m.oldStore.data(o),
			Config:  m.oldStore.data(m.oldStore.resolve(o, "spec", "bootstrap", "configRef")),
			Infra:   m.oldStore.data(m.oldStore.resolve(o, "spec", "infrastructureRef")),
		}, m.Now)
		allKnown = allKnown && complete
		outdated += min(1, len(changes))
		if slices.ContainsFunc(changes, func(c provider.Change) bool { return c.Effect == provider.Replace }) {
			how = strategyOf(provider.Verdict{OnDelete: c.OnDelete(c.new.Object)})
		}
	}

	switch {
	case outdated > 0 && allKnown:
		p.Rolls = Yes
		p.How = how
		p.Machines = &outdated
	case outdated > 0:
		p.Rolls = Yes
		p.How = how
	case !allKnown:
		p.markUnknown(pendingChangesNote(resumeReason))
	}
}

// applyProviderVerdict fills in the pool's verdict and its causes.
func (m *assessment) applyProviderVerdict(p *pool, c *providerChange) {
	verdict := c.Compare(c.old, c.new, m.Now)
	p.Rolls = No
	p.Due = verdict.Due
	p.ignoredEdits = verdict.Ignored
	if len(verdict.Changes) == 0 {
		return
	}

	p.Because = append(p.Because, m.providerCauses(p, c, verdict)...)
	switch {
	case verdict.ManualReason != "":
		p.markUnknown(manualRolloutNote(p.title(), verdict.ManualReason))
	case verdict.Effect == provider.Unknown:
		field := verdict.Changes[0].Path
		if len(p.Because) > 0 {
			field = p.Because[0].Path
		}
		p.markUnknown(unknownEffectNote(p.title(), field))
	case verdict.Rolls():
		p.Rolls = Yes
	}

	if p.Replaces() {
		p.How = strategyOf(verdict)
	}
}

// providerCauses returns the edits that cause the verdict. It undoes each edit in turn, and keeps those
// without which the verdict loses one of its changes. If there is none, it returns all edits.
func (m *assessment) providerCauses(p *pool, c *providerChange, verdict provider.Verdict) []Cause {
	var decisive, all []Cause
	for _, in := range c.tracked {
		from := in.old.Get("spec")
		to := in.new.Get("spec")
		spec := in.content["spec"]
		list, _ := findEdits(from, to) // both sides were read before
		for i, e := range list {
			cause := in.cause(e)
			if in.new != p.new {
				cause.Via = []string{in.new.Kind + " " + in.new.Namespace + "/" + in.new.Name}
			}
			all = append(all, cause)
			// in.content is part of c.new, so this reverts the edit for Compare.
			in.content["spec"], _ = withoutEdit(from, to, i)
			if !c.Compare(c.old, c.new, m.Now).Covers(verdict) {
				decisive = append(decisive, cause)
			}
		}
		in.content["spec"] = spec
	}

	if len(decisive) == 0 {
		return all
	}
	return decisive
}

func strategyOf(verdict provider.Verdict) string {
	switch {
	case verdict.OnDelete:
		return OnDelete
	case verdict.Effect == provider.InPlace:
		return InPlace
	}
	return Replace
}

func manualRolloutNote(pool, reason string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "the instances of " + pool + " are not replaced automatically: " + reason,
		How: "replace the instances yourself, or enable automatic replacement",
	}
}

func unknownEffectNote(pool, field string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "it is unknown whether changing " + field + " replaces the machines of " + pool,
		How: "check the provider's documentation",
	}
}

func specOf(o engine.Object) engine.Object {
	spec, _ := o["spec"].(engine.Object)
	return spec
}
