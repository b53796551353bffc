package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-mismatch", Severity: model.Warning,
			Title: "A provider ID is not that of the instance's Node",
			Why: "Each entry must equal spec.providerID of its Node. With another zone, name or letter case, the Node never gets a nodeRef and is " +
				"deleted in the end.",
			Fix:    "Build each ID from that instance's own zone and name, and use the same IDs in the instances output.",
			Source: "CAPTF MachinePool role, provider_id_list rule 2",
			Fails:  model.Example{Args: lint, Files: awsPool("${var.captf_cluster_outputs.zone}", "${local.domains[0]}")},
		},
		Check: firstBreach("build each ID as the cloud controller manager does", idsOfNodes, instancesAreListed),
	}
}

func idsOfNodes(in *Input, s *situation) *breach {
	if s.topic != usualPool || s.Platform() == nil {
		return nil
	}
	p := s.Platform()
	for _, id := range texts(s.Output(contract.ProviderIDList)) {
		if !slices.ContainsFunc(s.Cloud.Members, func(m trial.Member) bool { return in.mayBeIDOf(p, m, id) }) {
			b := in.outputBreach(contract.ProviderIDList, "provider_id_list has %s, which none of their Nodes has", shown(id))
			b.with = "instances in the zones " + strings.Join(texts(s.Inputs[failureDomains]), " and ")
			return b
		}
	}
	return nil
}

func (in *Input) mayBeIDOf(p *trial.Platform, m trial.Member, id string) bool {
	ending := p.IDEnding(m)
	if p.Zonal && !in.used(failureDomains) {
		ending = p.Name(m) // the group is not in the made-up zones
	}

	pieces := strings.Split(id, trial.Gap)
	if len(pieces) == 1 {
		return strings.HasSuffix(id, ending) && p.IDPattern.MatchString(id)
	}
	tail := pieces[len(pieces)-1]
	return strings.HasSuffix(tail, ending) || strings.HasSuffix(ending, tail)
}

func instancesAreListed(in *Input, s *situation) *breach {
	listed := texts(s.Output(contract.ProviderIDList))
	if s.topic != usualPool || len(listed) != usualReplicas {
		return nil
	}

	instances, _ := trial.List(s.Output(contract.Instances))
	for _, instance := range instances {
		id, known := trial.Text(trial.Field(instance, "provider_id"))
		if known && !slices.ContainsFunc(listed, func(other string) bool { return mayBeEqual(id, other) }) {
			return in.outputBreach(contract.Instances, "instances has the provider_id %s, which is not in provider_id_list", shown(id))
		}
	}
	return nil
}

// mayBeEqual compares texts up to their first gaps.
func mayBeEqual(a, b string) bool {
	a, _, aGoesOn := strings.Cut(a, trial.Gap)
	b, _, bGoesOn := strings.Cut(b, trial.Gap)
	switch {
	case aGoesOn && strings.HasPrefix(b, a), bGoesOn && strings.HasPrefix(a, b):
		return true
	default:
		return a == b
	}
}
