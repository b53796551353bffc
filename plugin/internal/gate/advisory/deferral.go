package advisory

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// rolloutHashState says whether the HyperShift operator postpones the rollout that its own upgrade would cause.
//
// Newer operators hash the inputs that should roll a NodePool, and store that baseline in an annotation.
// While the hash that they compute equals the baseline, they postpone other changes of the boot
// configuration. But an operator keeps a baseline that it finds, even if an earlier build computed it with
// another formula. The two hashes then differ although the user has edited nothing.
type rolloutHashState int

const (
	noRolloutHash rolloutHashState = iota
	// rolloutHashMayBeStale may be left over from an older formula. If one upgrade brings both a new formula
	// and a new boot configuration, the nodes are replaced.
	rolloutHashMayBeStale
	// rolloutHashIsCurrent was written by a running operator with the newest formula.
	rolloutHashIsCurrent
)

const twoStepAdvice = "To avoid replacing the nodes at all, upgrade in two steps. First install an operator build that has the new way of hashing a NodePool's configuration, but still generates the same boot configuration. " +
	"When the annotation " + nodepool.AnnotationBaseline + " has changed on every NodePool, install the build that you want"

func rolloutHashStateOf(p *nodepool.Pool, operator nodepool.Operator) rolloutHashState {
	baseline, _ := p.Object.Annotation(nodepool.AnnotationBaseline)
	isNewestOperator := operator.Value == nodepool.GenerationC
	recordsBaselines := operator.DualHash()
	switch {
	case isNewestOperator && usesNewestFormula(p, baseline):
		return rolloutHashIsCurrent
	case baseline != "", recordsBaselines:
		return rolloutHashMayBeStale
	}
	return noRolloutHash
}

// usesNewestFormula reports whether the pool's two hashes were computed as the newest operator does:
//
//	baseline = FNV-1a(machine configuration + suffix)
//	target   = FNV-1a(machine configuration + release + suffix)
//
// The target is the hash to roll to, which the pool's MachineDeployment or MachineSet (its
// Workload) records. The suffix consists of settings of the HostedCluster, and only in the newest formula does it
// end with the API endpoint.
//
// The container runtime and the form of the endpoint are not known here, so each is tried.
func usesNewestFormula(p *nodepool.Pool, recorded string) bool {
	if p.Workload == nil || p.HostedCluster == nil {
		return false
	}
	baseline, hasBaseline := payload.ParseHash(recorded)
	target, hasTarget := payload.ParseHash(p.Workload.Target)
	if !hasBaseline || !hasTarget {
		return false
	}
	inputs := payload.InputsOf(p.Object, p.HostedCluster, p.Workload.Version)
	for _, usesRunc := range []bool{false, true} {
		inputs.Runc = usesRunc
		rollout, err := inputs.Rollout()
		if err != nil {
			return false
		}
		for _, endpoint := range hosted.HashedEndpoints(hosted.EndpointOf(p.HostedCluster.Value)) {
			if rollout.Fits(baseline, target, endpoint) {
				return true
			}
		}
	}
	return false
}
