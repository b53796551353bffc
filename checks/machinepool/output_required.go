package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/todo"
)

func outputRequired() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/required", Severity: model.Error,
			Title: "An output that the Cluster API Terraform provider requires is not declared",
			Why: "The Cluster API Terraform provider (CAPTF) reads the outputs provider_id, provider_id_list, replicas, instances and health from " +
				"every MachinePool module. If one of them is not declared, the pool fails with the error OutputsMissing, and CAPTF does not " +
				"retry.",
			Fix: "Declare the missing output. Set provider_id to the ID of the scaling group or to null, replicas to the group's desired capacity, " +
				"and instances to a list with one object for each instance.",
			Source: "tfcapi-lint output/required",
			Fails:  model.Example{Args: lintArgs, Files: inputRequiredFails},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, want := range in.Contract.Outputs {
				if !slices.Contains([]string{contract.Health, contract.ProviderIDList}, want.Name) && in.Module.Output(want.Name) == nil {
					out.Report(missingOutputFinding(in, want, "output.%s is not declared, but the Cluster API Terraform provider reads this output, "+
						"so every apply fails", want.Name))
				}
			}
		},
	}
}

// missingOutputFinding returns a finding with a fix that declares a contract output next to the others.
func missingOutputFinding(in *Input, want contract.Output, format string, args ...any) model.Finding {
	at := in.lastVariableRange()
	for _, o := range in.Module.Outputs {
		at = o.Block.DefRange()
	}
	f := newFinding(at, "output."+want.Name, format, args...)
	if want.Skeleton == "" {
		return withAdvice(f, "declare the output "+want.Name)
	}
	value := in.firstOutputValue(want)
	advice, comment := "declare the output "+want.Name, ""
	if value == want.Skeleton && !in.skeletonIsFinal(want) {
		advice += "; --fix adds only a placeholder"
		comment = "  " + todo.Comment("The output "+want.Name+" is a placeholder. "+placeholderWork[want.Name]) + "\n"
	}
	text := "output \"" + want.Name + "\" {\n" + comment + "  value = " + value + "\n}\n"
	return withFix(f, advice, fix.Append(in.fileOf(at), text))
}

// placeholderWork says what must take the place of each output's skeleton.
var placeholderWork = map[string]string{
	contract.ProviderID: "Return the ID of the scaling group, if it has one.",
	contract.Replicas:   "Return the desired capacity that the cloud reports.",
	contract.Instances:  "Return one object with a provider_id for each instance.",
	contract.Health:     "It is always unhealthy, so compute it from the state of the instances.",
}

// skeletonIsFinal reports whether an output needs no more than its skeleton. A pool of individual machines
// has no ID of its own, and its size is var.replicas.
func (in *Input) skeletonIsFinal(want contract.Output) bool {
	pools := in.poolResources()
	hasOnlyMachines := len(pools) > 0 && !slices.ContainsFunc(pools, isScalingGroup)
	return hasOnlyMachines && (want.Name == contract.ProviderID || want.Name == contract.Replicas)
}

// firstOutputValue returns a first value for a missing output. For replicas, it is the desired count of
// the only scaling group.
func (in *Input) firstOutputValue(want contract.Output) string {
	pools := in.poolResources()
	if want.Name != contract.Replicas || len(pools) != 1 || !isScalingGroup(pools[0]) {
		return want.Skeleton
	}
	r, size := pools[0].Resource(), typeFacts(pools[0]).Size
	hasTopLevelSize := size != nil && !strings.Contains(size.Argument, ".")
	inRootModule := in.Module.Resource(r.Type, r.Name) == r
	if !hasTopLevelSize || !inRootModule || r.Repeated() {
		return want.Skeleton
	}
	return r.Address() + "." + size.Argument
}
