package health

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Input is a pool with its objects. Assess treats all kinds of pool alike, so the caller, which knows the
// kind, also passes what it has found: which machines are outdated, and what pauses or blocks the pool.
type Input struct {
	Now   time.Time
	Clock Clock
	// Snapshot holds the related objects, such as the provider's and the Cluster.
	Snapshot *model.Snapshot
	// Relations is the shared index of Snapshot. If it is nil, Assess builds one.
	Relations *Relations
	// ReportOf assesses another pool of the Cluster, which this one waits for. It may be nil.
	// Pools share the result, and do not modify it.
	ReportOf func(*model.Object) *Report

	// Pool is what findings are about.
	Pool *model.Object
	// Workload is the Cluster API object that manages the machines: the pool itself, or the
	// MachineDeployment or MachineSet of a NodePool. It is nil when the input lacks it.
	Workload *model.Object
	// Cluster is the pool's Cluster, and Infrastructure the provider's object behind a
	// MachinePool. Both may be nil.
	Cluster, Infrastructure *model.Object
	// Parent is the Cluster or HostedCluster whose deletion also deletes the pool, or nil.
	Parent   *model.Object
	Sets     []Set
	Machines []*model.Object
	// Current are the Machines and MachineSets that match the spec. A rollout waits for them,
	// but not for outdated ones.
	Current map[*model.Object]bool
	// AllMachines is true when no Machine of the pool is missing from the input.
	AllMachines bool

	Manager  Manager
	Strategy Strategy
	Counts   Counts
	Work     Work
	Paused   bool
	// Converged is true if a pool without machines runs the version that it should.
	Converged bool
	// Owed is an action that a controller must take before a rollout begins or ends, or nil.
	Owed *Fault
	// Requested is when work was asked for outside the pool's own spec, zero if not recorded.
	Requested time.Time
	// InputEdited is when referenced configuration got an edit that the controller has not
	// acted on yet, zero otherwise.
	InputEdited time.Time
	// Holds are waits by design, such as a pause or the strategy OnDelete.
	Holds  []Hold
	Faults []Fault
	// Ignore lists condition types of Pool that the caller turns into Faults.
	Ignore []string
	// Edits are the changes for which the pool rolls, one line each. Attributed is true if
	// one of them is known to come from somebody's edit.
	Edits      []string
	Attributed bool

	kubeletVersions []string
	inPlaceUpdate   InPlaceUpdate
}

// WithInPlaceUpdate adds the state of the nodes of a NodePool that updates them in place.
func WithInPlaceUpdate(in Input, update InPlaceUpdate) Input {
	in.inPlaceUpdate = update
	return in
}

// WithKubeletVersions adds the versions that the pool's machines run, which may be known without Machines.
func WithKubeletVersions(in Input, running []string) Input {
	in.kubeletVersions = running
	return in
}

// Fault is a problem that the caller found, such as a missing Secret. Assess gives it a time limit, and may
// name it as the cause. A finding reports it in one of three ways:
//
//   - With Blocks, it is listed among the pool's blockers.
//   - With Rule, that lint rule reports the prepared Finding.
//   - Otherwise a lint rule of the caller gets it from Report.Ruled, and writes the finding.
type Fault struct {
	Step   Step
	Object *model.Object
	// Condition says what is wrong, and since when. It needs no type.
	Condition Condition
	// Remedy replaces the advice of the step.
	Remedy string
	// Limit is how long it may last before it is overdue. Zero means the shortest limit.
	Limit time.Duration
	// Blocks is its reason in the output field blockedBy, or "" if a rule of the caller reports it.
	Blocks string
	// Advisory is true for a fault that changes no health, because it may be over or blocks only other
	// pools. The caller's rule still reports it.
	Advisory bool
	// AwaitedUpgrade is the upgrade of the control plane that ends the fault, or nil. The fault is then a
	// normal wait, with a longer limit.
	AwaitedUpgrade *ControlPlaneUpgrade
	// Quoted, if set, is what that rule reports instead of Condition.
	Quoted *Problem
	// Rule is the id of that rule, if it reports Finding unchanged. Without a Finding, the input cannot
	// prove the fault, which is then Advisory.
	Rule    string
	Finding *model.Finding
}

// ControlPlaneUpgrade has the times of a HostedCluster's upgrade.
type ControlPlaneUpgrade = steps.ControlPlaneUpgrade

// MayBeRollingBack reports whether kubelets that are newer than the pool's version count as outdated. It
// needs only their versions, and no Machines. The timer learns when the answer can change.
func MayBeRollingBack(in Input, running []string, timer clock.Timer) bool {
	return steps.MayBeRollingBack(in.forSteps(tree.Build(in.forTree(nil)), timer, &otherPools{}), running)
}

// MayHaveIgnoredRollback reports whether the health is Unknown because of kubelets of a newer minor version.
func MayHaveIgnoredRollback(a Assessment) bool {
	return a.Health == Unknown && len(a.Chain) > 0 && a.Chain[0].Reason == steps.NewerKubelet
}

// Deleting reports whether the pool or its parent is being deleted.
func (in *Input) Deleting() bool {
	if in.Parent != nil && conditions.IsDeleting(in.Parent) {
		return true
	}
	return in.Pool != nil && conditions.IsDeleting(in.Pool)
}

func (in *Input) forTree(workload *WorkloadCluster) tree.Input {
	return tree.Input{
		Facts: tree.Facts{
			Manager:             in.Manager,
			Strategy:            in.Strategy,
			Counts:              in.Counts,
			Work:                in.Work,
			Paused:              in.Paused,
			InputHasAllMachines: in.AllMachines,
			Converged:           in.Converged,
			HasKnownChange:      len(in.Edits) > 0 || in.Owed != nil,
			ConditionsWithRules: in.Ignore,
			InPlaceUpdate:       in.inPlaceUpdate,
		},
		Snapshot:           in.Snapshot,
		Relations:          in.Relations,
		WorkloadCluster:    workload,
		Pool:               in.Pool,
		ClusterAPIPool:     in.Workload,
		Cluster:            in.Cluster,
		Infrastructure:     in.Infrastructure,
		Parent:             in.Parent,
		Sets:               in.Sets,
		Machines:           in.Machines,
		UpToDate:           in.Current,
		WatchSawProgressAt: in.Clock.Advanced,
	}
}

func (in *Input) forSteps(t *tree.Tree, timer clock.Timer, others *otherPools) *steps.Input {
	p := &steps.Input{
		Tree:            t,
		Clock:           limits.Clock{Timer: timer, StuckAfter: in.Clock.StuckAfter},
		Faults:          lists.Map(in.Faults, Fault.forSteps),
		Holds:           in.Holds,
		WorkRequestedAt: in.Requested,
		InputEditedAt:   in.InputEdited,
		KubeletVersions: in.kubeletVersions,
		AssessOther:     others.assess,
	}
	if in.Owed != nil {
		p.AwaitedControllerAction = new(in.Owed.forSteps())
	}
	return p
}

func (f Fault) forSteps() steps.Fault {
	return steps.Fault{
		Step:           f.Step,
		Object:         f.Object,
		Condition:      f.Condition,
		Remedy:         f.Remedy,
		Limit:          f.Limit,
		BlockerReason:  f.Blocks,
		Advisory:       f.Advisory,
		AwaitedUpgrade: f.AwaitedUpgrade,
	}
}
