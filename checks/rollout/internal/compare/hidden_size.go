package compare

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// placeholderSize is valid for every kind: a control plane needs an odd size, and 3 to roll without
// surge.
const placeholderSize = int64(3)

// fillHiddenSizes replaces encrypted sizes by a number, so that the object's other fields can be
// admitted and compared. It leaves the sizes in a topology, because a patch can copy those into a
// machine's template.
func fillHiddenSizes(o *model.Object, data engine.Object) error {
	for _, path := range poolspec.SizePaths {
		if !mask.IsEncrypted(o.Find(path...).Text()) {
			continue
		}
		if err := unstructured.SetNestedField(data, placeholderSize, path...); err != nil {
			return err
		}
	}
	return nil
}

// dropsHiddenSize reports whether the change removes an encrypted spec.replicas, whose default may be
// lower.
func (p *pool) dropsHiddenSize() bool {
	switch {
	case p.old == nil, p.Rolls == Refused:
		return false
	case !poolspec.SizeOf(p.old).Encrypted(), poolspec.SizeOf(p.new).Replicas.Exists():
		return false
	}
	return ownership.Removes(p.old, p.new, "spec", "replicas")
}
