package planned

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// compareVariables fails if both plans have the same bootstrap data, and adds a note if more than one
// variable differs. A root module may give the token's variable any name. Values are never reported.
func (e *evaluation) compareVariables() error {
	first, second := e.Plans[0].variables, e.Plans[1].variables
	var differ []string
	for _, name := range slices.Sorted(maps.Keys(second)) {
		if first[name] == nil || second[name] == nil || model.PlainJSON(first[name].Value) != model.PlainJSON(second[name].Value) {
			differ = append(differ, name)
		}
	}
	_, named := second[contract.BootstrapData]
	switch {
	case named && !slices.Contains(differ, contract.BootstrapData):
		return fmt.Errorf("%s and %s were created with the same %s: use a different value for the second plan", e.Plans[0].Name, e.Plans[1].Name, contract.BootstrapData)
	case len(differ) > 1:
		e.otherVariablesDiffer = true
		e.noteNotEvaluated("the plans differ in "+strings.Join(differ, ", ")+", so lint cannot tell which changes a new join token causes",
			"create both plans with the same variables, except for "+contract.BootstrapData)
	}
	return nil
}

// noteIdenticalPlans adds a note if two plans show no difference at all, because then nothing proves
// that their tokens differ.
func (e *evaluation) noteIdenticalPlans() {
	anyChange := slices.ContainsFunc(e.resources, func(r Resource) bool { return r.Verdict != None })
	if len(e.Plans) == 2 && !anyChange && len(e.Plans[1].variables) == 0 {
		e.noteNotEvaluated("the plans are identical, and lint cannot see whether they were created with different join tokens",
			"make sure that you created the two plans with different values of "+contract.BootstrapData)
	}
}
