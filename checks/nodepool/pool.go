package nodepool

import (
	"slices"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Pool is one NodePool with everything of the input that belongs to it and,
// after Explain, what follows from that. Rules read it; they change nothing.
type Pool struct {
	Namespace, Name string
	// Object is the NodePool.
	Object *model.Object
	// ClusterName is spec.clusterName; the HostedCluster of that name lives in
	// the pool's namespace. HostedCluster is nil when the input lacks it, and
	// ControlPlane is the HostedControlPlane, nil likewise.
	ClusterName                 string
	HostedCluster, ControlPlane *model.Object
	// ControlPlaneNamespace holds workload, machines and secrets.
	ControlPlaneNamespace string
	// Platform is spec.platform.type of the pool, ClusterPlatform that of the
	// HostedCluster (of the pool when the cluster is not in the input).
	Platform, ClusterPlatform string
	// UpgradeType is "Replace" or "InPlace".
	UpgradeType string
	// Automated is false on platforms without machines (None, IBM Cloud UPI):
	// such a pool has no workload.
	Automated bool

	// Workload is nil when the input has none; Has.Workload then tells whether
	// that proves that there is none.
	Workload *Workload
	// Revisions are the MachineSets below the MachineDeployment.
	Revisions []*Workload
	Machines  []*Machine
	// Secrets are the token and user-data secrets with the pool's annotation,
	// sorted by name.
	Secrets    []*Secret
	Conditions Conditions
	// Pass is the operator's last pass, of which its conditions and secrets
	// speak.
	Pass Pass
	// Unread are objects of the pool that were left alone because keys stand
	// twice in them.
	Unread []*model.Object
	// Has says which kinds the input proves complete for this pool.
	Has Completeness

	// Params are those of the fleet; Snapshot is the whole input, for rules
	// that look further (ConfigMaps, pull secrets).
	Params   Parameters
	Snapshot *model.Snapshot
	// payloadKinds are those of IgnitionPayloads in the snapshot, in any group.
	payloadKinds []model.GroupKind
	// formulas are those of hashes, which the pools of a cluster share.
	formulas *sync.Map
	// releases are what the operator compares the pool's release with.
	releases *Releases
	// SharedNamespace lists other HostedClusters ("namespace/name") that map
	// to the same control-plane namespace.
	SharedNamespace []string

	// Brief pools are explained without Decision, Routes and Next, which no rule reads.
	Brief bool

	// health is filled by Explain, except for a pool that cannot be read.
	health    *health.Report
	relations *health.Relations
	// inputEditedAt is the time of Pass.InputEdited, zero if that is not recorded.
	inputEditedAt time.Time
	timer         clock.Timer
	// silentStop fails every reconcile without a condition. It is zero if the input shows none.
	silentStop reconcile.Stop

	// Evidence and Explanation are filled by Explain.
	Evidence
	Explanation
}

// Completeness says for which kinds the absence of an object proves that it
// does not exist.
type Completeness struct {
	HostedCluster, Workload, Revisions, Machines, Secrets bool
}

// ID is "namespace/name", as the back link annotation has it.
func (p *Pool) ID() string { return p.Namespace + "/" + p.Name }

// Now is the time that ages are judged at. Rules ask Timer, or a watch repeats them every 30 seconds.
func (p *Pool) Now() time.Time { return p.Timer().Now() }

// Timer compares the time with dates and limits, and records the next one.
func (p *Pool) Timer() clock.Timer { return p.timer.At(p.Params.Now) }

// Secret finds the pool's secret of a role and hash.
func (p *Pool) Secret(role SecretRole, hash string) (*Secret, bool) {
	return p.SecretNamed(SecretName(role, p.Name, hash))
}

// SecretNamed finds a secret of the pool.
func (p *Pool) SecretNamed(name string) (*Secret, bool) {
	for _, s := range p.Secrets {
		if s.Name == name {
			return s, true
		}
	}
	return nil, false
}

// Deleting reports whether the pool or its HostedCluster is being deleted.
func (p *Pool) Deleting() bool { return p.PoolDeleting() || p.ClusterDeleting() }

// PoolDeleting reports whether the NodePool has a deletion timestamp.
func (p *Pool) PoolDeleting() bool { return p.Object.Find("metadata", "deletionTimestamp").Exists() }

// ClusterDeleting reports whether the HostedCluster has a deletion timestamp.
func (p *Pool) ClusterDeleting() bool {
	return p.HostedCluster != nil && p.HostedCluster.Find("metadata", "deletionTimestamp").Exists()
}

// ClusterMissing reports whether the HostedCluster is known not to exist.
func (p *Pool) ClusterMissing() bool { return p.HostedCluster == nil && p.Has.HostedCluster }

// Paused reports whether spec.pausedUntil of the pool holds now: "true" or a
// time in the future. Other texts do not pause, and the HostedCluster's
// pausedUntil does not concern its pools.
func (p *Pool) Paused() bool { return p.pause().Active() }

// Resumes is the time at which a pause of the pool ends, zero when there is none or
// somebody has to end it.
func (p *Pool) Resumes() time.Time { return p.pause().Until }

// pause asks the timer about its end, so that a watch evaluates the pool again then.
func (p *Pool) pause() poolspec.Pause {
	written := poolspec.PausedUntil(p.Object, time.Time{})
	if !written.Until.IsZero() && p.Timer().Reached(written.Until) {
		return poolspec.Pause{}
	}
	return written
}

// Fresh reports whether a condition was written for the present generation of
// the pool.
func (p *Pool) Fresh(c Condition) bool {
	generation, ok := p.Object.Find("metadata", "generation").Int()
	return !ok || c.ObservedGeneration >= generation
}

// Current returns a condition that can be relied on: written for the present
// generation before anything stopped the pass, and with nothing edited since that
// it speaks of. Only the version depends on the NodePool alone.
func (p *Pool) Current(typ string) (Condition, bool) {
	c, ok := p.Conditions.Get(typ)
	stop := p.lastStop()

	switch {
	case !ok, !p.Fresh(c), !stop.ReportsUpdates():
		return Condition{}, false
	case stop != reconcile.None && slices.Contains(afterPause, typ):
		return Condition{}, false
	case typ != UpdatingVersion && p.Pass.InputEdited != "":
		return Condition{}, false
	}
	return c, !p.Suspended(typ)
}

// Suspended reports whether a pause keeps a condition from being written.
func (p *Pool) Suspended(typ string) bool { return p.Paused() && slices.Contains(afterPause, typ) }

// ReleaseImage is spec.release.image.
func (p *Pool) ReleaseImage() string { return p.Object.Find("spec", "release", "image").Text() }

// WorkloadName is "MachineDeployment/name" or "MachineSet/name", also when
// the workload is not in the input.
func (p *Pool) WorkloadName() string { return p.workloadKind().Kind + "/" + p.Name }

func (p *Pool) workloadKind() model.GroupKind {
	if p.UpgradeType == "InPlace" {
		return MachineSetKind
	}
	return MachineDeploymentKind
}

// Ended reports whether a pool has no rollout state to judge: it is being
// deleted or belongs to an architecture that is not understood.
func (p *Pool) Ended() bool { return p.Deleting() || p.State == Unsupported }
