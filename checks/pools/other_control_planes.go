package pools

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// compareNonKubeadmMachine returns a Machine's differences from a control plane such as RKE2's or K3s's,
// and whether the input had the objects that the comparison needs.
func (p *Pool) compareNonKubeadmMachine(m *model.Object) ([]engine.Difference, relatedObjects) {
	changes, complete := p.providerInfo().Outdated(poolspec.DecodeObject(p.Object), provider.Machine{
		Machine: poolspec.DecodeObject(m),
		Config:  poolspec.DecodeObject(p.resolveRef(m.Get("spec", "bootstrap", "configRef"))),
		Infra:   poolspec.DecodeObject(p.resolveRef(m.Get("spec", "infrastructureRef"))),
	}, p.comparisonTime(m))
	if p.reportedUpToDate(m) {
		// Defaults of bootstrap configs vary between provider releases, so trust the running
		// controller.
		changes = slices.DeleteFunc(changes, func(c provider.Change) bool { return c.Topic == provider.Bootstrap })
	}

	p.countUnreportedInPlaceUpdate(m, changes)
	differences := lists.Map(changes, differenceOf)
	if !complete {
		return differences, relatedUnknown
	}
	return differences, relatedPresent
}

// countUnreportedInPlaceUpdate counts a Machine whose changes the provider applies without replacing it,
// and without setting a condition. Machines that do have the condition are counted already.
func (p *Pool) countUnreportedInPlaceUpdate(m *model.Object, changes []provider.Change) {
	needsReplacement := slices.ContainsFunc(changes, func(c provider.Change) bool { return c.Effect == provider.Replace })
	withoutReplacement := len(changes) > 0 && !needsReplacement
	if withoutReplacement && !isUpdatingInPlace(m) {
		p.comparison.updatingInPlace++
		p.comparison.rolloutStarted = p.comparison.rolloutStarted || isStatusCurrent(p.Object)
	}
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
	if c := Current(m); c.Type != "" {
		return isStatusCurrent(p.Object) && c.True()
	}
	return isStatusCurrent(p.Object) && ptr.Deref(p.reportedUpToDateCount(), 0) == len(p.machines)
}

// providerInfo returns this tool's rules for the control plane's kind: which edits replace its
// machines.
func (p *Pool) providerInfo() *provider.Kind { return provider.ControlPlane(p.Object.Group(), p.Kind) }

// comparisonTime returns the current time for comparing a Machine with its control plane. A Machine can
// become outdated without an edit, when a scheduled rollout or the renewal of its certificates is due.
// The timer is told those moments, so that a watch explains the pool again then.
func (p *Pool) comparisonTime(m *model.Object) time.Time {
	for _, field := range p.providerInfo().Fields(provider.Scheduled, "") {
		p.timer.Expect(fieldAt(p.Object, "spec."+field).Time())
	}
	days, _ := fieldAt(p.Object, "spec.rollout.before.certificatesExpiryDays").Int()
	renewal := m.Find("status", "certificatesExpiryDate").Time().AddDate(0, 0, -days)
	return p.timer.NowFor(fieldAt(p.Object, "spec.rollout.after").Time(), renewal)
}
