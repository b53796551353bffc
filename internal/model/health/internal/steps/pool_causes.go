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

// poolCauses looks for the reason behind a step that only a condition of the pool or a MachineSet
// shows. It returns nil if no other object or condition explains more.
func poolCauses(p *Pool, u Unmet) []chain.Link {
	c := u.Condition
	if u.Step == BootstrapData || u.Step == CreateInstance {
		if u.Object == p.Tree.Infrastructure {
			return p.ChainReader().ChainOf(u.Object, u.Since)
		}
		return p.ChainReader().ChainOrNoReason(responsibleObject(u.Object, u.Step), c, u.Since)
	}

	// A condition that already names a specific reason needs no further cause.
	vague := c.Role() == conditions.Summary || c.Generic()
	if c.Type != "" && !vague {
		return nil
	}

	best := mostSignificantChain(p, u.Since)
	if len(best) == 0 {
		return append(providerIgnoresResize(p), countersDisagree(p)...)
	}

	if best[0].Object.Kind == "Node" {
		return best
	}

	// A summary of the Machines explains more than another condition that only waits.
	onlyWaits := best[0].Type != "" && best[0].Significance < chain.ReportsError
	if c.Role() == conditions.MachineSummary && onlyWaits {
		return nil
	}
	return best
}

// mostSignificantChain returns the cause chain of the pool-level object or Node that explains most.
func mostSignificantChain(p *Pool, since time.Time) []chain.Link {
	// The innermost object comes first, and so wins a tie.
	var best []chain.Link
	for _, o := range slices.Backward(p.Tree.PoolLevelObjects) {
		best = chain.MoreSignificant(best, poolObjectChain(p, o, since))
	}
	for _, node := range p.Tree.Nodes {
		best = chain.MoreSignificant(best, p.ChainReader().ChainOf(node, since))
	}
	return best
}

// poolObjectChain returns what a pool-level object reports, without summaries and progress.
func poolObjectChain(p *Pool, o *tree.Object, since time.Time) []chain.Link {
	chains := p.ChainReader()
	if o == p.Tree.Infrastructure {
		return chains.ChainOf(o, since)
	}

	var links []chain.Link
	if p.Tree.IsHostedControlPlane() {
		links = chains.ChainOfChildren(o, since)
	}

	candidates := lists.Filter(o.AbnormalConditions(), func(c tree.Condition) bool { return canBeCause(p, o, c) })
	if len(candidates) > 0 {
		best := chain.MostInformative(candidates)
		return append(links, chains.WithWarning(o, chain.ConditionLink(o.Object, best)))
	}

	if event, found := chains.LatestWarning(o, chains.EventRetentionStart()); found {
		return append(links, event)
	}
	return links
}

// canBeCause reports whether an abnormal pool-level condition can explain a problem, and does not
// merely repeat it.
func canBeCause(p *Pool, o *tree.Object, c tree.Condition) bool {
	switch role := c.Role(); {
	case p.Tree.IsEvaluatedByCaller(o, c), role == conditions.Progress:
		return false
	case conditions.AwaitsInitialization(c) && len(p.Tree.Machines) == 0:
		return true // the other summaries only say that the members are too few
	case role == conditions.Summary && c.Generic():
		return false // like Ready with the reason NotReady
	case role == conditions.MachineSummary && p.Tree.HasAllMachines:
		return false // the Machines are examined directly
	}
	return !p.Tree.MachineJoinedSince(c.Changed) // a later join shows that the condition blocks nothing
}

// providerIgnoresResize returns a link if a MachinePool's provider has not followed a change of size,
// and gives no reason.
func providerIgnoresResize(p *Pool) []chain.Link {
	c := p.Tree.Counts
	if p.Tree.Infrastructure == nil || !tree.KnownUnequal(c.Desired, c.Total) {
		return nil
	}
	if n, known := p.Tree.Infrastructure.Find("status", "replicas").Int(); known && n == *c.Desired {
		return nil // the provider has the instances, and only Cluster API's count lags
	}

	message := fmt.Sprintf("it has %s instead of %d, and does not say why", plural.Count(*c.Total, "instance"), *c.Desired)
	return []chain.Link{{Object: p.Tree.Infrastructure.Object, Reason: "NoReasonGiven", Message: message}}
}

// countersDisagree returns a link if all Machines are ready, but the pool counts fewer as available.
func countersDisagree(p *Pool) []chain.Link {
	machines := len(p.Tree.Machines)
	if !p.Tree.HasAllMachines || !tree.KnownGreater(&machines, p.Tree.Counts.Available) {
		return nil
	}
	for _, m := range p.Tree.Machines {
		if !isReady(m) {
			return nil
		}
	}

	message := fmt.Sprintf("its counters disagree with its Machines: it counts %d as available, but %d are ready", *p.Tree.Counts.Available, machines)
	return []chain.Link{{Object: p.Tree.Pool.Object, Reason: "CountersDisagree", Message: message}}
}

func isReady(m *tree.Object) bool {
	if !m.HasJoined() || m.Condition("Available", "Ready").Open() {
		return false
	}
	return m.Condition("NodeHealthy", "Ready").True()
}

// kubeletVersionMismatch finds a new machine that stays outdated, because its image has another kubelet.
func kubeletVersionMismatch(p *Pool) []chain.Link {
	for _, m := range p.Tree.Machines {
		if c := m.Condition("UpToDate"); c.KubeletDiffers() {
			return []chain.Link{chain.ConditionLink(m.Object, c)}
		}
	}
	return nil
}

// UnavailableController finds a controller that an object needs, and that has long been down.
func (p *Pool) UnavailableController(o *model.Object) (chain.Link, bool) {
	for _, ref := range p.Tree.ControllersNeededBy(o) {
		deployment := p.Tree.Controller(ref)
		if c := deployment.Condition("Available"); c.False() && p.HasLasted(c, limits.ClusterFailure) {
			return p.ChainReader().WithWarning(deployment, chain.ConditionLink(deployment.Object, c)), true
		}
	}
	return chain.Link{}, false
}
