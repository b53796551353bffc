package steps

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// poolCauses looks for the reason behind a problem (unmet) that a pool reports without naming a Machine:
//
//	MachinePool     InfrastructureReady=False, with the reason NotReady
//	AWSMachinePool  the cloud's error
//
// Each link of the result quotes one object, the root cause first. It is nil if no object explains more.
func poolCauses(in *Input, unmet Unmet) []chain.Link {
	c := unmet.Condition
	if unmet.Step == BootstrapData || unmet.Step == CreateInstance {
		// These steps are a provider's work, so only its objects can explain them.
		if unmet.Object == in.Tree.Infrastructure { // It is the provider's object.
			return in.ChainReader().CauseChainOf(unmet.Object, unmet.Since)
		}
		return in.ChainReader().CauseChainOrNoReason(responsibleObject(unmet.Object, unmet.Step), c, unmet.Since)
	}

	// A condition that already names a specific reason needs no further cause.
	repeatsOtherConditions := c.Role() == conditions.Summary // as Ready and Available do
	isVague := repeatsOtherConditions || conditions.HasGenericReason(c)
	if unmet.HasRealCondition() && !isVague {
		return nil
	}

	best := mostSignificantChain(in, unmet.Since)
	if len(best) == 0 {
		return append(providerIgnoresResize(in), countersDisagree(in)...)
	}

	// A condition such as MachinesReady says what is wrong with the Machines, which explains more than a wait.
	if c.Role() == conditions.MachineSummary && isMereWait(best[0]) {
		return nil
	}
	return best
}

func withPoolCauses(in *Input, unmet Unmet) Unmet {
	unmet.Causes = poolCauses(in, unmet)
	return unmet
}

// withPoolCausesOrStalled adds the causes, and reports the step as Stalled if the responsible object gives no reason.
func withPoolCausesOrStalled(in *Input, unmet Unmet) Unmet {
	unmet = withPoolCauses(in, unmet)
	if len(unmet.Causes) > 0 && unmet.Causes[0].Significance == chain.ReportsNothing {
		unmet.ReportAs = Stalled
	}
	return unmet
}

// isMereWait reports whether a link is a condition that reports no error, and says nothing about a Node.
func isMereWait(link chain.Link) bool {
	isCondition := link.Type != ""
	return isCondition && link.Significance < chain.ReportsError && link.Object.Kind != "Node"
}

// mostSignificantChain returns the chain that explains most. It tries the Nodes, and the pool-level
// objects: the pool itself, its MachineSets and the provider's object.
func mostSignificantChain(in *Input, since time.Time) []chain.Link {
	// Backwards, so that a MachineSet or the provider's object wins a tie with the pool that repeats it.
	var best []chain.Link
	for _, o := range slices.Backward(in.Tree.PoolLevelObjects) {
		best = chain.MoreSignificant(best, poolObjectChain(in, o, since))
	}
	for _, node := range in.Tree.Nodes {
		best = chain.MoreSignificant(best, in.ChainReader().CauseChainOf(node, since))
	}
	return best
}

// poolObjectChain returns what a pool-level object reports, without summaries and progress.
func poolObjectChain(in *Input, o *tree.Object, since time.Time) []chain.Link {
	chains := in.ChainReader()
	if o == in.Tree.Infrastructure {
		return chains.CauseChainOf(o, since)
	}

	var links []chain.Link
	if in.Tree.IsHostedControlPlane() {
		links = chains.CauseChainOfChildren(o, since)
	}

	candidates := lists.Filter(o.AbnormalConditions(), func(c tree.Condition) bool { return canBeCause(in, o, c) })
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
func canBeCause(in *Input, o *tree.Object, c tree.Condition) bool {
	switch role := c.Role(); {
	case in.Tree.HasDedicatedRule(o, c):
		return false // it is reported separately
	case role == conditions.RolloutProgress:
		return false // every rollout has it
	case conditions.AwaitsInitialization(c) && len(in.Tree.Machines) == 0:
		return true // the API server has never answered, which says more than that members are missing
	case role == conditions.Summary && conditions.HasGenericReason(c):
		return false // like Ready with the reason NotReady
	case role == conditions.MachineSummary && in.Tree.InputHasAllMachines:
		return false // the Machines are examined directly
	}
	return !in.Tree.MachineJoinedSince(c.Changed) // a later join shows that the condition blocks nothing
}

// providerIgnoresResize returns a link if a MachinePool's provider has not followed a change of size,
// and gives no reason.
func providerIgnoresResize(in *Input) []chain.Link {
	c := in.Tree.Counts
	if in.Tree.Infrastructure == nil || !tree.KnownUnequal(c.Desired, c.Total) {
		return nil
	}
	if n, known := in.Tree.Infrastructure.Find("status", "replicas").Int(); known && n == *c.Desired {
		return nil // the provider has the instances, and only Cluster API's count lags
	}

	message := fmt.Sprintf("it has %s instead of %d, and does not say why", plural.Count(*c.Total, "instance"), *c.Desired)
	return []chain.Link{{Object: in.Tree.Infrastructure.Object, Reason: "NoReasonGiven", Message: message}}
}

// countersDisagree returns a link if all Machines are ready, but the pool counts fewer as available.
func countersDisagree(in *Input) []chain.Link {
	machines := len(in.Tree.Machines)
	if !in.Tree.InputHasAllMachines || !tree.KnownGreater(&machines, in.Tree.Counts.Available) {
		return nil
	}
	for _, m := range in.Tree.Machines {
		if !isReady(m) {
			return nil
		}
	}

	message := fmt.Sprintf("its counters disagree with its Machines: it counts %d as available, but %d are ready", *in.Tree.Counts.Available, machines)
	return []chain.Link{{Object: in.Tree.Pool.Object, Reason: "CountersDisagree", Message: message}}
}

func isReady(m *tree.Object) bool {
	if !m.HasJoined() || conditions.IsAbnormal(m.Condition("Available", "Ready")) {
		return false
	}
	return m.Condition("NodeHealthy", "Ready").True()
}

// kubeletVersionMismatch finds a new machine that stays outdated, because its image has another kubelet.
func kubeletVersionMismatch(in *Input) []chain.Link {
	for _, m := range in.Tree.Machines {
		if c := m.Condition("UpToDate"); c.False() && kubelet.ObjectionsToMachine(m.Object).WrongVersion {
			return []chain.Link{chain.ConditionLink(m.Object, c)}
		}
	}
	return nil
}

// UnavailableController finds a controller that an object needs, and that has long been down.
func (in *Input) UnavailableController(o *model.Object) (chain.Link, bool) {
	for _, ref := range in.Tree.ControllersNeededBy(o) {
		deployment := in.Tree.Controller(ref)
		if c := deployment.Condition("Available"); c.False() && in.HasLasted(c, limits.ClusterFailure) {
			return in.ChainReader().WithWarning(deployment, chain.ConditionLink(deployment.Object, c)), true
		}
	}
	return chain.Link{}, false
}
