// Package manifest holds the rules about the Kubernetes side of the MachinePool
// contract: Cluster topologies and ClusterClasses with machine pools,
// MachinePool, TerraformMachinePool with its template, and MachineHealthCheck,
// in the v1beta1 and v1beta2 shapes of Cluster API.
//
// This package is kept for compatibility. New programs should use package plugin.
package manifest

import (
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Input is what the rules look at. It must not be copied after its first use.
type Input struct {
	// New holds the manifests to judge.
	New *model.Snapshot
	// Base holds what is persisted; nil when nothing is, or when there is
	// nothing to compare with.
	Base *model.Snapshot
	// Clock is the time that ages are counted to, when ClockKnown.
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

// Evaluate runs all rules and sorts what they found. Text that YAML reads as
// something else is reported beside them.
func Evaluate(in *Input) model.Result {
	result := model.Run(Rules(), in)
	result.Merge(in.ambiguous())
	result.Sort()
	return result
}

// eachPool makes a rule body from one about a single pool.
func eachPool(check func(p *pool, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, p := range in.read().pools {
			check(p, out)
		}
	}
}

// eachGroup makes a rule body from one about a single scaling group.
func eachGroup(check func(g *group, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		for _, g := range in.read().groups {
			check(g, out)
		}
	}
}
