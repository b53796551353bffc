package nodepool

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// operatorFaults returns the faults that stop the HyperShift operator's reconcile, and a failed in-place
// upgrade. A fault's Condition is for the pool's health, and Quoted is the text and position for a finding.
func (p *Pool) operatorFaults() []health.Fault {
	var out []health.Fault
	if p.ClusterMissing() {
		missing := p.ClusterName + " does not exist"
		out = append(out, health.Fault{
			Step: health.OperatorReconcile, Object: p.Object, Remedy: "create the HostedCluster, or delete NodePool " + p.Namespace + "/" + p.Object.Name + " if its cluster is gone for good",
			Condition: health.Condition{Reason: "HostedClusterNotFound", Message: "HostedCluster " + missing},
			Quoted:    &health.Problem{Object: p.Object, At: p.Object.Get("spec", "clusterName"), Message: "HostedCluster " + p.Namespace + "/" + missing + ", so every reconcile fails"},
		})
	}

	if block, ok := p.Blocked(); ok {
		out = append(out, p.blockFault(block))
	}
	if p.silentStop.Step != reconcile.None {
		out = append(out, p.silentStopFault())
	}
	if f, ok := p.inPlaceFault(); ok && p.UpgradeType == "InPlace" {
		out = append(out, f)
	}
	return out
}

// blockFault converts a condition that stops the operator. If the pool was edited since, the edit may be the
// repair. The fault is then advisory: it is reported, but does not change the pool's health.
func (p *Pool) blockFault(b Block) health.Fault {
	pool, awaited := p.Object, p.awaitedUpgrade(b)
	c := b.Condition
	editedSince, onlyPredicted := b.Over, b.Ahead
	f := health.Fault{
		Step: health.OperatorReconcile, Object: pool, Condition: c, Advisory: editedSince, AwaitedUpgrade: awaited,
		Quoted: &health.Problem{Object: pool, At: b.Value, Condition: c, Message: b.describe(explainedOperator)},
	}
	if onlyPredicted {
		f.Condition = health.Condition{Reason: b.Reason, Message: "the HyperShift operator will refuse the pool's release: " + b.Message}
	}

	switch {
	case awaited != nil:
		// The control plane's upgrade has its own advice.
	case p.refusesReleaseAboveControlPlane(b):
		f.Remedy = "revert spec.release.image, or set a release that is not newer than the control plane's; to keep the release, upgrade HostedCluster " +
			p.ClusterName + " first, after which the release " + p.rolloutEffect()
	case onlyPredicted:
		f.Remedy = "revert spec.release.image"
	}
	return f
}

// refusesReleaseAboveControlPlane reports whether the pool is blocked because its release is newer than the control plane's.
func (p *Pool) refusesReleaseAboveControlPlane(b Block) bool {
	if b.Ahead {
		releases := p.comparedReleases()
		return olderMinor(releases.Cluster, releases.Wanted)
	}
	return b.Type == validRelease && tooNewRelease.MatchString(b.Message)
}

// inPlaceFault returns the fault of a failed in-place upgrade. Its time comes from the pool's
// condition, and its message preferably from the upgrader's annotation. After a revert, the upgrader is idle,
// and that annotation stays whatever becomes of the node.
func (p *Pool) inPlaceFault() (health.Fault, bool) {
	if p.inPlaceWasTakenBack() {
		return health.Fault{}, false
	}

	f := health.Fault{Step: health.UpdateMachines, Object: p.Object, Remedy: fix.InPlaceFailed(p.Name)}
	if w := p.Workload; w != nil {
		if v := w.Object.Get("metadata", "annotations", AnnotationInPlaceFailed); v.Text() != "" {
			f.Condition = health.Condition{Reason: InPlaceFailed, Message: "the in-place upgrade failed: " + v.Text()}
			f.Quoted = &health.Problem{Object: w.Object, At: v, Message: v.Text()}
		}
	}

	if c, failed := p.InPlaceFailure(); failed {
		f.Condition = c
		f.Quoted = cmp.Or(f.Quoted, &health.Problem{Object: p.Object, At: c.Value, Message: cmp.Or(c.Message, c.Reason)})
	}
	return f, f.Quoted != nil
}
