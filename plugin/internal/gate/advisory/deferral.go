package advisory

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// baselineState says what the rollout baseline of a NodePool means for a change of the
// operator. An operator with a rollout hash defers a management-side change only while the
// baseline equals that hash. Operators keep a baseline that they find, even if an earlier
// build computed it with another formula, and one without a rollout hash leaves it in place.
type baselineState int

const (
	noBaseline baselineState = iota
	// unprovenBaseline may be a leftover. If it meets a new formula and a new payload in
	// one upgrade, the nodes are replaced.
	unprovenBaseline
	// currentBaseline was written by a running operator with the newest formula.
	currentBaseline
)

const twoSteps = "upgrade in two steps: first to a build with the new rollout hash and the same payload, " +
	"then to this one once " + nodepool.AnnotationBaseline + " has changed on every pool"

func baselineOf(p *nodepool.Pool, operator nodepool.Operator) baselineState {
	baseline, _ := p.Object.Annotation(nodepool.AnnotationBaseline)
	switch {
	case operator.Value == nodepool.GenerationC && hashesEndpoint(p, baseline):
		return currentBaseline
	case baseline != "", operator.DualHash():
		return unprovenBaseline
	}
	return noBaseline
}

// hashesEndpoint reports whether the baseline and the workload's target come from the
// formula that ends with the endpoint. Both begin with the same machine configuration, and
// FNV-1a can be walked back to it, so this needs no Secret.
func hashesEndpoint(p *nodepool.Pool, recorded string) bool {
	if p.Workload == nil || p.HostedCluster == nil {
		return false
	}
	baseline, hasBaseline := payload.ParseHash(recorded)
	target, hasTarget := payload.ParseHash(p.Workload.Target)
	if !hasBaseline || !hasTarget {
		return false
	}
	release := p.Workload.Version
	for _, runc := range []bool{false, true} {
		stream := payload.Stream(p.Object.Get("spec", "osImageStream", "name").Text(), release, runc)
		in, err := payload.NewCluster(p.HostedCluster).Rollout(release, stream)
		if err != nil {
			return false
		}
		for _, endpoint := range hosted.HashedEndpoints(hosted.EndpointOf(p.HostedCluster.Value)) {
			rest := in.Suffix.PullSecret + in.Suffix.TrustBundle + in.Suffix.GlobalConfig + in.Suffix.Stream + endpoint
			if baseline.Strip(rest) == target.Strip(release+rest) {
				return true
			}
		}
	}
	return false
}
