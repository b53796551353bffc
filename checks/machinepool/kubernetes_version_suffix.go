package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// written is the text of some arguments in all instances of a resource.
func (s *situation) written(address string, paths ...string) string {
	var values []string
	for _, r := range s.Resources() {
		if r.Address == address {
			values = append(values, lists.Map(r.Find(paths...), func(a trial.Argument) string { return trial.Sketch(a.Value) })...)
		}
	}
	return strings.Join(values, "\n")
}
