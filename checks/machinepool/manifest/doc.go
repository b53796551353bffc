// Package manifest holds the rules about the Kubernetes side of the MachinePool contract: Cluster
// topologies and ClusterClasses with machine pools, MachinePool, TerraformMachinePool with its
// template, and MachineHealthCheck, in the v1beta1 and v1beta2 shapes of Cluster API.
//
// The provider is CAPTF, the Cluster API provider for Terraform. A scaling group is the cloud's group
// of instances that a TerraformMachinePool manages.
package manifest

import (
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Input is what the rules look at. It must not be copied after its first use.
type Input struct {
	// New holds the manifests to check.
	New *model.Snapshot
	// Base holds the objects before the change. It is nil if there is nothing to compare with.
	Base *model.Snapshot
	// Clock is the current time. It is valid only if ClockKnown is true.
	Clock      time.Time
	ClockKnown bool

	once  sync.Once
	index index
}

// Rules lists the rules in the order of the documentation.
func Rules() []model.Rule[*Input] {
	return []model.Rule[*Input]{
		autoscalingAnnotations(), replicasWithAutoscaling(), replicasUserEdit(), replicasOutOfRange(), replicasManagedBy(),
		taints(), membershipRefresh(), driftInterval(), failureDomainsRule(), restrictedLabels(), sizeRule(),
		mhcSelectsPool(), clusterAutoscaler(), bootstrapEmpty(), providerIDRule(),
		notConverged(), zeroMissing(), notProvisioned(), versionChangeRolls(),
	}
}

// Evaluate runs all rules and returns their sorted findings. It also reports string fields whose
// unquoted value YAML reads as another type.
func Evaluate(in *Input) model.Result {
	result := model.Run(Rules(), in)
	result.Merge(in.ambiguousScalars())
	result.Sort()
	return result
}

func eachPool(check func(p *pool, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, p := range in.indexed().pools {
			check(p, out)
		}
	}
}

func eachGroup(check func(g *scalingGroup, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, g := range in.indexed().groups {
			check(g, out)
		}
	}
}
