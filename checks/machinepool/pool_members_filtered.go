package machinepool

import (
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolMembersFiltered() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/members-filtered", Severity: model.Error,
			Title: "provider_id_list leaves out instances that are not running or not healthy",
			Why: "The Cluster API Terraform provider (CAPTF) reports the module's provider_id_list output to Cluster API, and Cluster API deletes " +
				"the Node of every instance that disappears from this list. If the module lists only running or healthy instances, Cluster API " +
				"deletes the Nodes of instances that are starting, stopped or briefly unhealthy.",
			Fix: "List every instance that is not terminated. On AWS, the aws_instances data source returns only running instances by default, so " +
				"set its instance_state_names to [\"pending\", \"running\", \"stopping\", \"stopped\"].",
			Source: "CAPTF MachinePool role, provider_id_list rule 1",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"  instance_state_names = [\"pending\", \"running\", \"stopping\", \"stopped\"]\n", "")},
		},
		Check: func(in *Input, out *model.Sink) {
			// A filter is wrong even if the group was not found, so only add a note.
			if len(in.poolResources()) == 0 {
				in.noteMissingPoolResource(out)
			}
			restrictions, _ := in.allInputsFlow().Restrictions(contract.ProviderIDList)
			for _, r := range restrictions {
				out.Report(in.filteredFinding(r))
			}
		},
	}
}

// filteredFinding reports a place that drops instances from provider_id_list because of their state.
func (in *Input) filteredFinding(r flow.Restriction) model.Finding {
	if r.Source != nil { // It is a data source.
		return in.filteringDataSourceFinding(r)
	}
	return in.filteringConditionFinding(r)
}

// filteringConditionFinding reports the if clause of a for expression.
func (in *Input) filteringConditionFinding(r flow.Restriction) model.Finding {
	missing := strings.Join(r.Missing, ", ")
	f := newFinding(r.At, "output."+contract.ProviderIDList,
		"a condition removes some instances (%s) from the provider_id_list output. Cluster API deletes the Node of any instance that disappears from this list", missing)
	switch {
	case missing == "unhealthy":
		f.Severity = model.Warning // Only the name of a flag, or a word, suggests health.
	case len(in.poolResources()) == 0:
		f.Severity = model.Warning // Without a known group, the cloud's states are unknown.
	}
	return withAdvice(f, "remove this condition, or change it to exclude only terminated instances")
}

// filteringDataSourceFinding reports a data source such as aws_instances. It omits instances by default,
// through an argument such as instance_state_names, or through a filter block.
func (in *Input) filteringDataSourceFinding(r flow.Restriction) model.Finding {
	missing := strings.Join(r.Missing, ", ")
	what := "lists only instances in certain states"
	if r.Default {
		what = "lists only running instances by default"
	}
	f := newFinding(r.At, r.Source.Address(), "%s %s, and leaves out the others (%s). Cluster API deletes the Node of any instance that disappears from "+
		"the provider_id_list output", r.Source.Address(), what, missing)

	selection := typeFacts(r.Source).Members
	statesArgument := selection.States
	if !r.Default && r.At != r.Source.RangeOf(statesArgument) { // It is a filter block.
		return withAdvice(f, "remove this filter from the data source")
	}
	if len(selection.Default) == 0 { // It lists all instances by default.
		return withAdvice(f, "remove "+statesArgument+" from the data source")
	}
	states := "[" + strings.Join(lists.Map(selection.Live, strconv.Quote), ", ") + "]"
	return withFix(f, "set "+statesArgument+" = "+states, in.setArgumentEdits(r.Source, statesArgument, states))
}
