package steps

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// stallLimit says how long a pool with pending work may show no progress.
type stallLimit struct {
	duration time.Duration
	// startIsKnown is false if nothing dates the work. Old timestamps then prove no stall, because the
	// pool may have been idle until an edit a moment ago.
	startIsKnown bool
}

// stallLimitOf chooses the limit by how well the input would show progress. A rollout gets 2 hours if
// each new Machine leaves a timestamp in the input, and a day if it may be advancing unseen.
func stallLimitOf(in *Input, earlier UnmetList) stallLimit {
	dated := readDatedConditions(in)
	providerState, providerIsUpdating := updatingState(in.Tree.Infrastructure)
	workIsDated := dated.showRunningWork || !in.Tree.Pool.EditedAt().IsZero()
	awaitedAction := in.AwaitedControllerAction // what a controller must do before the rollout begins or ends

	switch {
	case awaitedAction != nil && awaitedAction.Limit > 0:
		return stallLimit{duration: awaitedAction.Limit, startIsKnown: true}

	case dated.showProblem: // a stall is then likelier
		return stallLimit{duration: max(limits.NoProgressWhileFailing.Duration(), summaryLimit(in, earlier)), startIsKnown: true}

	case !in.Tree.IsRollingOut() && countersDisagree(in) != nil:
		// All Machines are ready, so only the replica counts have to catch up.
		return stallLimit{duration: limits.Summary.Duration() + in.Tree.MinReady(), startIsKnown: true}

	case awaitedAction != nil:
		return stallLimit{duration: limits.NoProgress.Duration(), startIsKnown: workIsDated || !in.WorkRequestedAt.IsZero()}

	case in.Tree.IsRollingOut() && !progressIsVisible(in):
		return stallLimit{duration: limits.InvisibleProgress.Duration(), startIsKnown: workIsDated}

	case dated.showRunningWork, providerIsUpdating:
		return stallLimit{duration: runningWorkLimit(in), startIsKnown: dated.showRunningWork || !providerState.Since.IsZero()}

	case !in.Tree.SpecWrittenAt().IsZero(), in.Tree.NeverAvailable(), rolloutHasStarted(in):
		// The edit, the pool's creation or a new MachineSet shows when the work began.
		return stallLimit{duration: limits.NoProgress.Duration(), startIsKnown: true}
	}

	// Cluster API creates Machines as soon as it observes a new size, so a recent edit would have left a trace.
	scaledByClusterAPI := !in.Tree.IsRollingOut() && !in.Tree.IsMachinePool()
	return stallLimit{duration: limits.InvisibleProgress.Duration(), startIsKnown: scaledByClusterAPI && in.Tree.Pool.ObservedGeneration() > 0}
}

// datedConditions sums up the abnormal conditions of a pool and its Machines that have a lastTransitionTime.
type datedConditions struct {
	showProblem     bool // such as NodeHealthy=False
	showRunningWork bool // such as RollingOut=True
}

func readDatedConditions(in *Input) datedConditions {
	var dated datedConditions
	for _, o := range slices.Concat(in.Tree.PoolLevelObjects, in.Tree.Machines) {
		for _, c := range o.AbnormalConditions() {
			isRoutine := c.Severity() == "Info" // in v1beta1, this severity means that False is no failure
			poolHasMachineSets := in.Tree.Manager == tree.ManagedByMachineSets
			switch role := c.Role(); {
			case !c.HasTime(), c.Type == "UpToDate", in.Tree.HasDedicatedRule(o, c):
				// These do not show when work began.
			case conditions.IsActivityType(c), isRoutine && !poolHasMachineSets:
				dated.showRunningWork = true
			case role == conditions.Validation, role == conditions.ClusterValidation:
				// A failed validation has its own time limit.
			case role == conditions.ProviderDefined && in.Tree.MachineJoinedSince(c.Changed):
				// It keeps no machine from joining.
			case mayBeNormalInLaterRelease(o, c):
				// It shows neither work nor a problem.
			default:
				dated.showProblem = true
			}
		}
	}
	return dated
}

// mayBeNormalInLaterRelease reports whether one of Cluster API's own objects has a condition of a type that we do
// not know, and nothing about it suggests work or a problem. False may be the normal status of such a type.
func mayBeNormalInLaterRelease(o *tree.Object, c tree.Condition) bool {
	isClusterAPIObject := o.Group() == wellknown.ClusterAPIGroup || o.Kind == "KubeadmControlPlane"
	_, suggestsProblem := providerConditionLimit(c)
	return isClusterAPIObject && c.Role() == conditions.ProviderDefined && !suggestsProblem && !conditions.IsActivityType(c)
}

// runningWorkLimit returns how long a reported update may show no progress. A provider may say nothing
// until it has updated the last instance, so a MachinePool of 17 instances gets 17 times 10 minutes.
func runningWorkLimit(in *Input) time.Duration {
	// GKE's control plane is updating for as long as any of its pools is.
	readyAndIdle := in.Tree.Work == tree.NoWork && in.Tree.ReadinessCondition().True()
	if in.Tree.IsHostedControlPlane() && readyAndIdle {
		return limits.InvisibleProgress.Duration()
	}

	defaultLimit := limits.NoProgress.Duration()
	if !in.Tree.IsMachinePool() || in.Tree.InputHasAllMachines {
		return defaultLimit // Machines would show progress
	}

	// Only a provider that has all its instances, and no failure, may be updating one after the other.
	c := in.Tree.Counts
	if c.Desired == nil || tree.KnownGreater(c.Desired, c.Total) {
		return defaultLimit
	}
	if _, fails := chain.FailureOf(in.Tree.Infrastructure); fails {
		return defaultLimit
	}
	return updateLimit(*c.Desired)
}

// updateLimit returns how long a provider may take to update a pool's instances, one after the other.
func updateLimit(instances int) time.Duration {
	perInstance := limits.InstanceUpdate.Duration()
	instancesAtLongestLimit := int(limits.InvisibleProgress.Duration() / perInstance)
	return max(limits.NoProgress.Duration(), time.Duration(min(instances, instancesAtLongestLimit))*perInstance)
}

// progressIsVisible reports whether the input would show a machine that comes, goes or reboots.
func progressIsVisible(in *Input) bool {
	for _, o := range in.Tree.PoolLevelObjects {
		for _, c := range o.Conditions() {
			if c.Role() == conditions.MachineSummary && c.HasTime() { // such as MachinesReady
				return true
			}
		}
	}
	return in.Tree.InputHasAllMachines
}

// rolloutHasStarted reports whether the rollout has created its MachineSet, or a machine.
func rolloutHasStarted(in *Input) bool {
	if !in.Tree.IsRollingOut() || !in.Tree.InputHasAllMachines {
		return false
	}
	if len(in.Tree.Sets) > 0 {
		return len(in.Tree.Sets) > 1 && in.Tree.NewestSet().UpToDate
	}

	upToDate := len(lists.Filter(in.Tree.Machines, func(m *tree.Object) bool { return m.UpToDate }))
	hasNewMachine, hasOldMachine := upToDate > 0, upToDate < len(in.Tree.Machines)
	if in.Tree.IsMachinePool() {
		return hasNewMachine // all its Machines count as up to date, since the provider replaces them
	}
	return hasNewMachine && hasOldMachine
}
