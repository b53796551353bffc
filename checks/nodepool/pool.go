package nodepool

import (
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Pool is a NodePool with the objects that belong to it and, after Explain, the conclusions about it.
// Rules only read it.
type Pool struct {
	Namespace, Name string
	// Object is the NodePool.
	Object *model.Object
	// ClusterName is spec.clusterName; the HostedCluster of that name lives in
	// the pool's namespace. HostedCluster is nil when the input lacks it, and
	// ControlPlane is the HostedControlPlane, nil likewise.
	ClusterName                 string
	HostedCluster, ControlPlane *model.Object
	// ControlPlaneNamespace is the namespace of the workload, the Machines and the Secrets.
	ControlPlaneNamespace string
	// Platform is spec.platform.type of the pool, ClusterPlatform that of the
	// HostedCluster (of the pool when the cluster is not in the input).
	Platform, ClusterPlatform string
	// UpgradeType is "Replace" or "InPlace".
	UpgradeType string
	// ManagesMachines is false on platforms without machines (None, IBM Cloud UPI):
	// such a pool has no workload.
	ManagesMachines bool

	// Workload is the pool's MachineDeployment, or the MachineSet of an InPlace pool. It is nil if the
	// input lacks it.
	Workload *Workload
	// Revisions are the MachineSets below the MachineDeployment.
	Revisions []*Workload
	Machines  []*Machine
	// Secrets are the token and user-data secrets with the pool's annotation,
	// sorted by name.
	Secrets    []*Secret
	Conditions Conditions
	// Pass describes the operator's last reconcile.
	Pass Pass
	// Unread are the pool's objects that are ignored because their YAML has duplicate keys.
	Unread []*model.Object
	// Has says for which kinds the input has all objects.
	Has Completeness

	// Params are those of the Fleet. Snapshot is the whole input, for rules that need other objects.
	Params   Parameters
	Snapshot *model.Snapshot
	// payloadKinds are the snapshot's kinds named IgnitionPayload, in any API group.
	payloadKinds []model.GroupKind
	// formulaCache has the results of Formulas, and is shared between pools.
	formulaCache *sync.Map
	// releases are the versions against which the operator validates the pool's release.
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
	// silentStop is a mistake that fails every reconcile without setting a condition. It is zero if the
	// input shows none.
	silentStop      reconcile.Stop
	hasNoSecretsYet bool

	// Evidence and Explanation are filled by Explain.
	Evidence
	Explanation
}

// Completeness says for which kinds the absence of an object proves that it
// does not exist.
type Completeness struct {
	HostedCluster, Workload, Revisions, Machines, Secrets bool
}

// inputHasAllSecrets reports whether a Secret that the input lacks is known not to exist.
func (p *Pool) inputHasAllSecrets() bool { return p.Has.Secrets }

// inputHasAllWorkloads reports the same for the pool's MachineDeployment or MachineSet.
func (p *Pool) inputHasAllWorkloads() bool { return p.Has.Workload }

// ID returns "namespace/name", the value of wellknown.NodePoolAnnotation on the pool's objects.
func (p *Pool) ID() string { return p.Namespace + "/" + p.Name }

// Now returns the evaluation time. Rules should prefer Timer, because a watch must repeat a rule that
// calls Now every 30 seconds.
func (p *Pool) Now() time.Time { return p.Timer().Now() }

// Timer returns a timer that compares the evaluation time with deadlines, and records the next deadline
// for a watch.
func (p *Pool) Timer() clock.Timer { return p.timer.At(p.Params.Now) }

// Secret finds the pool's secret of a role and hash.
func (p *Pool) Secret(role SecretRole, hash string) (*Secret, bool) {
	return p.SecretNamed(SecretName(role, p.Name, hash))
}

// SecretNamed finds a secret of the pool.
func (p *Pool) SecretNamed(name string) (*Secret, bool) {
	return lists.Find(p.Secrets, func(s *Secret) bool { return s.Name == name })
}

// Deleting reports whether the pool or its HostedCluster is being deleted.
func (p *Pool) Deleting() bool { return p.PoolDeleting() || p.ClusterDeleting() }

// PoolDeleting reports whether the NodePool has a deletion timestamp.
func (p *Pool) PoolDeleting() bool { return conditions.IsDeleting(p.Object) }

// ClusterDeleting reports whether the HostedCluster has a deletion timestamp.
func (p *Pool) ClusterDeleting() bool {
	return p.HostedCluster != nil && conditions.IsDeleting(p.HostedCluster)
}

// ClusterMissing reports whether the HostedCluster is known not to exist.
func (p *Pool) ClusterMissing() bool { return p.HostedCluster == nil && p.Has.HostedCluster }

// Paused reports whether the pool's spec.pausedUntil is "true" or a time in the future. The
// HostedCluster's pausedUntil does not affect its pools.
func (p *Pool) Paused() bool { return p.pause().Active() }

// Resumes returns when the pool's pause ends, or zero if it is not paused or is paused indefinitely.
func (p *Pool) Resumes() time.Time { return p.pause().Until }

// pause returns the pause that is in effect. It checks the end time through the timer, so that a watch
// evaluates the pool again then.
func (p *Pool) pause() poolspec.Pause {
	specified := poolspec.PausedUntil(p.Object, time.Time{})
	if !specified.Until.IsZero() && p.Timer().Reached(specified.Until) {
		return poolspec.Pause{}
	}
	return specified
}

// ReleaseImage is spec.release.image.
func (p *Pool) ReleaseImage() string { return p.Object.Find("spec", "release", "image").Text() }

// WorkloadName is "MachineDeployment/name" or "MachineSet/name", also when
// the workload is not in the input.
func (p *Pool) WorkloadName() string { return p.workloadKind().Kind + "/" + p.Name }

func (p *Pool) workloadKind() model.GroupKind {
	if p.UpgradeType == "InPlace" {
		return model.MachineSetKind
	}
	return model.MachineDeploymentKind
}

// IsDeletingOrUnsupported reports whether the pool has no rollout state.
func (p *Pool) IsDeletingOrUnsupported() bool { return p.Deleting() || p.State == Unsupported }
