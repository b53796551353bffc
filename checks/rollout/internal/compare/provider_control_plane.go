package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// compareControlPlane says what a change does to the machines of a control plane other than kubeadm's,
// such as an RKE2ControlPlane. The provider's data file describes which fields replace them.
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
		laterRollout := result.due // as from spec.rollout.after, or zero
		result = replaces(outdated.how, result.causes).scheduled(laterRollout, outdated.how)
		if outdated.allKnown {
			result = result.affecting(outdated.count)
		}
	case !outdated.allKnown:
		result = result.inDoubt(m.pendingChangesNote(resumeReason))
	}
	return result
}

// outdatedMachines describes the Machines in the base that do not match their control plane's new spec.
type outdatedMachines struct {
	count int
	// how is InPlace, unless some Machine must be replaced. It is then Replace or OnDelete.
	how string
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
			outdated.how = Replace
			if c.description.OnDelete(c.new.Object) {
				outdated.how = OnDelete
			}
		}
	}
	return outdated
}
