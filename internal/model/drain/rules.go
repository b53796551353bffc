package drain

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// RuleKind is the kind of Cluster API's drain rules.
var RuleKind = model.GroupKind{Group: clusterv1.GroupVersion.Group, Kind: "MachineDrainRule"}

// DecodeRules reads MachineDrainRules, whose spec is the same in both API versions.
func DecodeRules(objects []*model.Object) ([]clusterv1.MachineDrainRule, error) {
	rules := make([]clusterv1.MachineDrainRule, len(objects))
	for i, o := range objects {
		spec, err := o.Find("spec").Plain()
		if err == nil {
			err = runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{"spec": spec}, &rules[i])
		}
		if err != nil {
			return nil, fmt.Errorf("the spec of MachineDrainRule %s is invalid: %w", o.Name, err)
		}
		rules[i].Name = o.Name
	}
	return rules, nil
}
