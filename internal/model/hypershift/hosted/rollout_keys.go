package hosted

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// RolloutKeys name the annotations in which the operator records rollout hashes.
type RolloutKeys struct {
	// Baseline and InProgress are on the NodePool.
	Baseline, InProgress string
	// Target is on its MachineDeployment or MachineSet.
	Target string
}

// The original names, and those of HyperShift commit e00d965316.
var (
	RolloutKeysV1 = rolloutKeys("")
	RolloutKeysV2 = rolloutKeys("V2")
)

func rolloutKeys(suffix string) RolloutKeys {
	const prefix = "hypershift.openshift.io/"
	return RolloutKeys{
		Baseline:   prefix + "nodePoolCurrentRolloutConfig" + suffix,
		InProgress: prefix + "nodePoolInProgressRolloutConfig" + suffix,
		Target:     prefix + "nodePoolTargetRolloutConfig" + suffix,
	}
}

// RolloutKeysOf returns the names in use on the objects of one pool. The two sets are never
// mixed: beside a V2 annotation, the original ones are leftovers of an earlier operator.
func RolloutKeysOf(objects ...*model.Object) RolloutKeys {
	for _, o := range objects {
		for _, key := range []string{RolloutKeysV2.Baseline, RolloutKeysV2.InProgress, RolloutKeysV2.Target} {
			if _, present := o.Annotation(key); present {
				return RolloutKeysV2
			}
		}
	}
	return RolloutKeysV1
}
