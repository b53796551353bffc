package pools

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// description is what is known about the provider of a control plane.
func (p *Pool) description() *provider.Kind { return provider.ControlPlane(p.Object.Group(), p.Kind) }

// isManaged reports whether a control plane runs without Machines.
func (p *Pool) isManaged() bool {
	if len(p.machines) > 0 || p.Object.GroupKind() == KubeadmPlaneKind {
		return false
	}
	kind := p.description()
	if !kind.HasMachines() {
		return true
	}
	return !kind.Described() && p.Rollout.Desired == nil
}

// comparisonTime is the time for the comparison of a control plane's Machine. The provider's
// logic uses it only for scheduled rollouts and the expiry of certificates.
func (p *Pool) comparisonTime(m *model.Object) time.Time {
	for _, field := range p.description().Fields(provider.Scheduled, "") {
		p.now.Expect(follow(p.Object, "spec."+field).Time())
	}
	days, _ := follow(p.Object, "spec.rollout.before.certificatesExpiryDays").Int()
	renewal := m.Find("status", "certificatesExpiryDate").Time().AddDate(0, 0, -days)
	return p.now.NowFor(follow(p.Object, "spec.rollout.after").Time(), renewal)
}

// compareOther compares a Machine with a control plane other than kubeadm's, by its
// provider's description. complete is false when the input lacks something that the
// provider compares.
func (p *Pool) compareOther(m *model.Object) (differ []engine.Difference, complete bool) {
	changes, complete := p.description().Outdated(all(p.Object), provider.Machine{
		Machine: all(m),
		Config:  all(p.referenced(m.Get("spec", "bootstrap", "configRef"))),
		Infra:   all(p.referenced(m.Get("spec", "infrastructureRef"))),
	}, p.comparisonTime(m))
	if p.reportedUpToDate(m) {
		// Defaults of bootstrap configs vary between provider releases: the one that runs decides.
		changes = slices.DeleteFunc(changes, func(c provider.Change) bool { return c.Topic == provider.Bootstrap })
	}

	replaced := false
	for _, c := range changes {
		replaced = replaced || c.Effect == provider.Replace
		if c.Topic == provider.Bootstrap {
			differ = append(differ, engine.Difference{Path: c.Path, From: engine.Hidden, To: engine.Hidden})
			continue
		}
		from, _ := c.From.(string)
		to, _ := c.To.(string)
		differ = append(differ, engine.Difference{Path: c.Path, From: from, To: to})
	}

	withoutReplacement := len(changes) > 0 && !replaced
	if withoutReplacement && !updating(m) {
		p.updated++
		p.started = p.started || current(p.Object)
	}
	return differ, complete
}

// reportedUpToDate reports whether the controller has seen the current spec and found a
// Machine up to date.
func (p *Pool) reportedUpToDate(m *model.Object) bool {
	if c := conditions.Of(m).Get("UpToDate"); c.Type != "" {
		return current(p.Object) && c.True()
	}
	return current(p.Object) && deref(counter(p.Object, "upToDateReplicas")) == len(p.machines)
}
