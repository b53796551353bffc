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
			Title: "Live instances are missing from provider_id_list",
			Why: "Cluster API deletes the Node of every provider ID that leaves the list. A list of only running or healthy instances drops those " +
				"that are starting, stopped or briefly unhealthy, and their Nodes are deleted.",
			Fix:    "List every instance that is not terminated; aws_instances needs instance_state_names with all live states.",
			Source: "CAPTF MachinePool role, provider_id_list rule 1",
			Fails: model.Example{Args: lint, Files: awsPool(
				"  instance_state_names = [\"pending\", \"running\", \"stopping\", \"stopped\"]\n", "")},
		},
		Check: func(in *Input, out *model.Sink) {
			// A filter drops members wherever the group is defined, but what cannot be read may hide more.
			if len(in.sinks()) == 0 {
				in.skipUnknown(out)
			}
			restrictions, _ := in.flows().Free().Restrictions(contract.ProviderIDList)
			for _, r := range restrictions {
				out.Report(in.filteredFinding(r))
			}
		},
	}
}

func (in *Input) filteredFinding(r flow.Restriction) model.Finding {
	missing := strings.Join(r.Missing, ", ")
	if r.Source == nil {
		f := found(r.At, "output."+contract.ProviderIDList,
			"a filter in provider_id_list excludes instances (%s): Cluster API deletes the Nodes of instances that leave the list", missing)
		switch {
		case missing == "unhealthy":
			f.Severity = model.Warning // only the name of a flag suggests it
		case len(in.sinks()) == 0:
			f.Severity = model.Warning // without a group that can be read, it is unknown which states its instances have
		}
		return cure(f, "remove this condition, or let it exclude only terminated instances", nil)
	}

	what := "lists only some states"
	if r.Default {
		what = "lists only running machines by default"
	}
	f := found(r.At, r.Source.Address(), "%s %s and leaves out %s: Cluster API deletes the Nodes of instances that leave provider_id_list", r.Source.Address(), what, missing)

	members := r.Source.Row().Members
	if !r.Default && r.At != r.Source.RangeOf(members.States) {
		return cure(f, "remove this filter", nil)
	}
	if len(members.Default) == 0 {
		return cure(f, "remove "+members.States, nil) // it takes one state, and all are listed without it
	}
	states := "[" + strings.Join(lists.Map(members.Live, strconv.Quote), ", ") + "]"
	return cure(f, "set "+members.States+" = "+states, in.setArgument(r.Source, members.States, states))
}
