package helm

import (
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

// lookupFunc returns the `lookup` function for Helm's engine. If an answer is incomplete, the function
// returns what is known and adds the template to r.lacksLookups.
func (r *rendering) lookupFunc(b *sandbox.Budget, answer func(partial.Call) partial.Answer) func(apiVersion, kind, namespace, name string) map[string]any {
	return func(apiVersion, kind, namespace, name string) map[string]any {
		if answer == nil {
			return map[string]any{}
		}
		found := answer(partial.Call{APIVersion: apiVersion, Kind: kind, Namespace: namespace, Name: name})
		if !found.Known || len(found.Unknown) > 0 {
			r.lacksLookups[b.OutermostFile()] = true
		}
		if found.Object == nil {
			return map[string]any{}
		}
		b.Encode(found.Object)
		return runtime.DeepCopyJSON(found.Object)
	}
}
