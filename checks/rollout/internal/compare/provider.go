package compare

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// providerChange is a change to a pool whose controller is not compiled in, such as an RKE2ControlPlane,
// or a MachinePool with its AWSMachinePool.
type providerChange struct {
	// description says which fields make that controller replace machines.
	description *provider.Kind
	old, new    provider.State
	// tracked are the objects of new in which providerCauses looks for edits.
	tracked []trackedObject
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

// compareControlPlane returns the outcome for a control plane other than kubeadm's.
func (m *assessment) compareControlPlane(p *pool) outcome {
	c := &providerChange{description: provider.ControlPlane(p.Group, p.Kind)}
	c.old.Object, c.new.Object = m.trackObject(c, p.old, p.new)
	result := m.compareWithProvider(p, c)

	resumeReason := m.standaloneResumeReason(p)
	onlyResumes := result.rolls == No && !resumeReason.IsZero()
	if !onlyResumes || !c.description.HasMachines() {
		return result
	}

	// The change ends a pause or OnDelete, so the Machines that earlier edits have outdated roll now.
	outdated := m.findOutdatedMachines(p, c)
	switch {
	case outdated.count > 0:
		result = replaces(outdated.how, result.causes).scheduled(result.due, outdated.how)
		if outdated.allKnown {
			result = result.affecting(outdated.count)
		}
	case !outdated.allKnown:
		result = result.inDoubt(pendingChangesNote(resumeReason))
	}
	return result
}

// outdatedMachines describes the Machines in the base that do not match their control plane's new spec.
type outdatedMachines struct {
	count int
	how   string
	// allKnown is false if the base lacks the Machines, or objects that they refer to.
	allKnown bool
}

func (m *assessment) findOutdatedMachines(p *pool, c *providerChange) outdatedMachines {
	machines := m.childrenByOwner[p.new.Reference()]
	outdated := outdatedMachines{how: InPlace, allKnown: len(machines) > 0}
	for _, o := range machines {
		changes, complete := c.description.Outdated(c.new.Object, provider.Machine{
			Machine: m.oldStore.data(o),
			Config:  m.oldStore.data(m.oldStore.resolve(o, "spec", "bootstrap", "configRef")),
			Infra:   m.oldStore.data(m.oldStore.resolve(o, "spec", "infrastructureRef")),
		}, m.Now)
		outdated.allKnown = outdated.allKnown && complete
		if len(changes) > 0 {
			outdated.count++
		}
		if slices.ContainsFunc(changes, func(c provider.Change) bool { return c.Effect == provider.Replace }) {
			outdated.how = strategyOf(provider.Verdict{OnDelete: c.description.OnDelete(c.new.Object)})
		}
	}
	return outdated
}

// compareWithProvider returns the outcome that the provider's description predicts. It records in p
// the edits that the provider ignores.
func (m *assessment) compareWithProvider(p *pool, c *providerChange) outcome {
	verdict := c.description.Compare(c.old, c.new, m.Now)
	p.ignoredEdits = verdict.Ignored
	if len(verdict.Changes) == 0 {
		return unchanged().scheduled(verdict.Due, "")
	}

	causes := append([]Cause{}, m.providerCauses(p, c, verdict)...)
	result := unchanged().because(causes)
	switch {
	case verdict.ManualReason != "":
		result = result.inDoubt(manualRolloutNote(p.title(), verdict.ManualReason))
	case verdict.Effect == provider.Unknown:
		field := verdict.Changes[0].Path
		if len(causes) > 0 {
			field = causes[0].Path
		}
		result = result.inDoubt(unknownEffectNote(p.title(), field))
	case verdict.Rolls():
		result = replaces(strategyOf(verdict), causes)
	}
	return result.scheduled(verdict.Due, strategyOf(verdict))
}

// providerCauses returns the edits that cause the verdict. It undoes each edit in turn, and keeps those
// without which the verdict loses one of its changes. If there is none, it returns all edits.
func (m *assessment) providerCauses(p *pool, c *providerChange, verdict provider.Verdict) []Cause {
	var decisive, all []Cause
	for _, object := range c.tracked {
		from := object.old.Get("spec")
		to := object.new.Get("spec")
		spec := object.content["spec"]
		list, _ := findEdits(from, to) // both sides were read before
		for i, e := range list {
			cause := object.cause(e)
			if object.new != p.new {
				cause.Via = []string{object.new.Kind + " " + object.new.Namespace + "/" + object.new.Name}
			}
			all = append(all, cause)
			// object.content is part of c.new, so this reverts the edit for Compare.
			object.content["spec"], _ = withoutEdit(from, to, i)
			if !c.description.Compare(c.old, c.new, m.Now).Covers(verdict) {
				decisive = append(decisive, cause)
			}
		}
		object.content["spec"] = spec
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
