package policy

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Stored is an object in the shape that the API server gives to policies: without
// nulls, in a namespace.
func Stored(o *model.Object) (*unstructured.Unstructured, error) {
	plain, err := poolspec.Decode(o.Value)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", o.Kind, o.Name, err)
	}
	object, ok := withoutNulls(plain).(map[string]any)
	if !ok {
		return nil, fmt.Errorf("%s %s is not a map", o.Kind, o.Name)
	}
	u := &unstructured.Unstructured{Object: object}
	u.SetNamespace(o.Namespace)
	return u, nil
}

func withoutNulls(v any) any {
	switch v := v.(type) {
	case map[string]any:
		for key, field := range v {
			if field == nil {
				delete(v, key)
				continue
			}
			v[key] = withoutNulls(field)
		}
	case []any:
		for i := range v {
			v[i] = withoutNulls(v[i])
		}
	}
	return v
}
