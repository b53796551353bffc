package compare

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// admittedSize suits every kind: a control plane needs an odd size, and 3 to roll without surge.
const admittedSize = int64(3)

// sizePaths lacks the sizes of a topology, which a patch of its class can put into a machine.
var sizePaths = [][]string{{"spec", "replicas"}, {"spec", "autoScaling", "min"}, {"spec", "autoScaling", "max"}}

// fillHiddenSizes puts a number for each hidden size into the data of an object, so that
// its other fields can be admitted and compared.
func fillHiddenSizes(o *model.Object, data engine.Object) error {
	for _, path := range sizePaths {
		if !poolspec.Encrypted(o.Find(path...).Text()) {
			continue
		}
		if err := unstructured.SetNestedField(data, admittedSize, path...); err != nil {
			return err
		}
	}
	return nil
}

// dropsHiddenSize reports whether a default takes the place of a size that may be larger.
func (p *pool) dropsHiddenSize() bool {
	switch {
	case p.old == nil, p.Rolls == Refused:
		return false
	case !poolspec.SizeOf(p.old).Encrypted(), poolspec.SizeOf(p.new).Replicas.Exists():
		return false
	}
	return ownership.Removes(p.old, p.new, "spec", "replicas")
}
