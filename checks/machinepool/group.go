package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// utilityPrefixes begin resource types that exist in the state only.
var utilityPrefixes = []string{"terraform_data", "null_", "random_", "time_", "local_", "tls_", "archive_", "external_", "http_"}

// native reports whether a module, or a local module that it calls, manages
// something outside the state.
func native(m *module.Module) bool {
	out := false
	m.Walk(func(m *module.Module) {
		for _, r := range m.Resources {
			out = out || !utility(r.Type)
		}
	})
	return out
}

func utility(resourceType string) bool {
	return slices.ContainsFunc(utilityPrefixes, func(p string) bool { return strings.HasPrefix(resourceType, p) })
}

// observedOutput returns the value of an output that must look at the pool. It
// tells what is missing when there is no known group to look at.
func (in *Input) observedOutput(name string, out *model.Sink) (shape.Node, bool) {
	value, ok := in.output(name)
	if !ok {
		return value, false
	}
	if len(in.sinks()) == 0 {
		in.skipUnknown(out)
		return value, false
	}
	return value, true
}
