package steps

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// poolCauses finds what says more than the condition of an owner, among the owners and behind them.
func poolCauses(p *Pool, u Unmet) []chain.Link {
	c := u.Condition
	if u.Step == BootstrapData || u.Step == CreateInstance {
		if u.Object == p.Infrastructure {
			return p.Chains().From(u.Object, u.Since)
		}
		return p.Chains().FromResponsible(responsibleObject(u.Object, u.Step), c, u.Since)
	}

	vague := c.Role() == conditions.Summary || c.Generic()
	if c.Type != "" && !vague {
		return nil
	}

	// The innermost owner comes first, and so wins a tie.
	var best []chain.Link
	for _, o := range slices.Backward(p.Owners) {
		best = chain.Heavier(best, ownerStatus(p, o, u.Since))
	}
	for _, node := range p.Nodes {
		best = chain.Heavier(best, p.Chains().From(node, u.Since))
	}
	if len(best) == 0 {
		return append(silentProvider(p), countersDisagree(p)...)
	}

	if best[0].Object.Kind == "Node" {
		return best
	}

	// A summary of Machines says more than another condition that only waits.
	onlyWaits := best[0].Type != "" && best[0].Weight < chain.Failed
	if c.Role() == conditions.MachineSummary && onlyWaits {
		return nil
	}
	return best
}

// ownerStatus is what an owner says beside its summaries and progress, which name no cause.
func ownerStatus(p *Pool, o *tree.Object, since time.Time) []chain.Link {
	chains := p.Chains()
	if o == p.Infrastructure {
		return chains.From(o, since)
	}

	var links []chain.Link
	if p.IsHostedControlPlane() {
		links = chains.FromChildren(o, since)
	}

	candidates := lists.Filter(o.Abnormal(), func(c tree.Condition) bool { return canBeCause(p, o, c) })
	if len(candidates) > 0 {
		best := chain.MostInformative(candidates)
		return append(links, chains.WithWarning(o, chain.LinkOf(o.Object, best)))
	}

	if event, found := chains.Warning(o, chains.Recently()); found {
		return append(links, event)
	}
	return links
}

func canBeCause(p *Pool, o *tree.Object, c tree.Condition) bool {
	switch role := c.Role(); {
	case p.Ignores(o, c), role == conditions.Progress:
		return false
	case conditions.AwaitsInitialization(c) && len(p.Machines) == 0:
		return true // the other summaries only say that the members are too few
	case role == conditions.Summary && c.Generic():
		return false
	case role == conditions.MachineSummary && p.AllMachines:
		return false // the Machines speak for themselves
	}
	return !p.JoinedSince(c.Changed)
}

// silentProvider names the provider's object of a MachinePool that has not followed a change of size.
func silentProvider(p *Pool) []chain.Link {
	c := p.Counts
	if p.Infrastructure == nil || !tree.Differ(c.Desired, c.Total) {
		return nil
	}
	if n, known := p.Infrastructure.Find("status", "replicas").Int(); known && n == *c.Desired {
		return nil // Cluster API has not counted them
	}

	message := fmt.Sprintf("it has %s instead of %d, and does not say why", plural.Count(*c.Total, "instance"), *c.Desired)
	return []chain.Link{{Object: p.Infrastructure.Object, Reason: "NoReasonGiven", Message: message}}
}

// countersDisagree speaks up if every step of every machine is done, and the pool counts too few.
func countersDisagree(p *Pool) []chain.Link {
	machines := len(p.Machines)
	if !p.AllMachines || !tree.Exceeds(&machines, p.Counts.Available) {
		return nil
	}
	for _, m := range p.Machines {
		if !isReady(m) {
			return nil
		}
	}

	message := fmt.Sprintf("its counters disagree with its Machines: it counts %d as available, but %d are ready", *p.Counts.Available, machines)
	return []chain.Link{{Object: p.Pool.Object, Reason: "CountersDisagree", Message: message}}
}

func isReady(m *tree.Object) bool {
	if !m.Joined() || m.Condition("Available", "Ready").Open() {
		return false
	}
	return m.Condition("NodeHealthy", "Ready").True()
}

// wrongKubelet finds a new machine that stays outdated, because its image has another kubelet.
func wrongKubelet(p *Pool) []chain.Link {
	for _, m := range p.Machines {
		if c := m.Condition("UpToDate"); c.KubeletDiffers() {
			return []chain.Link{chain.LinkOf(m.Object, c)}
		}
	}
	return nil
}

// DownController finds a controller that an object needs, and that has long been unavailable.
func (p *Pool) DownController(o *model.Object) (chain.Link, bool) {
	for _, ref := range p.ControllersNeededBy(o) {
		deployment := p.Controller(ref)
		if c := deployment.Condition("Available"); c.False() && p.Lasts(c, limits.ClusterFailure) {
			return p.Chains().WithWarning(deployment, chain.LinkOf(deployment.Object, c)), true
		}
	}
	return chain.Link{}, false
}
