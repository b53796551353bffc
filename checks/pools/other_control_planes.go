package pools

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// providerInfo returns this tool's rules for the control plane's kind: which edits replace its
// machines.
func (p *Pool) providerInfo() *provider.Kind { return provider.ControlPlane(p.Object.Group(), p.Kind) }

// comparisonTime returns the time at which to compare a control plane's Machine, which matters only for
// scheduled rollouts and expiring certificates. It registers those deadlines with the timer.
func (p *Pool) comparisonTime(m *model.Object) time.Time {
	for _, field := range p.providerInfo().Fields(provider.Scheduled, "") {
		p.timer.Expect(fieldAt(p.Object, "spec."+field).Time())
	}
	days, _ := fieldAt(p.Object, "spec.rollout.before.certificatesExpiryDays").Int()
	renewal := m.Find("status", "certificatesExpiryDate").Time().AddDate(0, 0, -days)
	return p.timer.NowFor(fieldAt(p.Object, "spec.rollout.after").Time(), renewal)
}

// compareNonKubeadmMachine compares a Machine with its control plane by the rules of that provider.
// Some providers apply a difference without a new Machine, and set no condition for that. Such a Machine
// is added to the pool's count of in-place updates.
func (p *Pool) compareNonKubeadmMachine(m *model.Object) ([]engine.Difference, machineInput) {
	changes, complete := p.providerInfo().Outdated(objectData(p.Object), provider.Machine{
		Machine: objectData(m),
		Config:  objectData(p.resolveRef(m.Get("spec", "bootstrap", "configRef"))),
		Infra:   objectData(p.resolveRef(m.Get("spec", "infrastructureRef"))),
	}, p.comparisonTime(m))
	if p.reportedUpToDate(m) {
		// Defaults of bootstrap configs vary between provider releases, so trust the running
		// controller.
		changes = slices.DeleteFunc(changes, func(c provider.Change) bool { return c.Topic == provider.Bootstrap })
	}

	needsReplacement := slices.ContainsFunc(changes, func(c provider.Change) bool { return c.Effect == provider.Replace })
	withoutReplacement := len(changes) > 0 && !needsReplacement
	if withoutReplacement && !isUpdatingInPlace(m) {
		p.updatingInPlace++
		p.rolloutStarted = p.rolloutStarted || isStatusCurrent(p.Object)
	}
	differences := lists.Map(changes, differenceOf)
	if !complete {
		return differences, inputIncomplete
	}
	return differences, inputComplete
}

// differenceOf hides the values of the bootstrap configuration, as they may be secret.
func differenceOf(c provider.Change) engine.Difference {
	if c.Topic == provider.Bootstrap {
		return engine.Difference{Path: c.Path, From: engine.Hidden, To: engine.Hidden}
	}
	from, _ := c.From.(string)
	to, _ := c.To.(string)
	return engine.Difference{Path: c.Path, From: from, To: to}
}

// reportedUpToDate reports whether the controller has seen the current spec and found a
// Machine up to date.
func (p *Pool) reportedUpToDate(m *model.Object) bool {
	if c := conditions.Of(m).Get("UpToDate"); c.Type != "" {
		return isStatusCurrent(p.Object) && c.True()
	}
	return isStatusCurrent(p.Object) && valueOrZero(statusCounter(p.Object, "upToDateReplicas")) == len(p.machines)
}
