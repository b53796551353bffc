package machinepool

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/table"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func outputProviderIDMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/provider-id-mismatch", Severity: model.Error,
			Title: "A provider ID is not that of the instance's Node",
			Why: "Each entry must equal spec.providerID of its Node. With another zone, name or letter case, the Node never gets a nodeRef and is " +
				"deleted in the end. Other IDs in the instances output are a warning.",
			Fix:    "Build each ID from that instance's own zone and name, and use the same IDs in the instances output.",
			Source: "CAPTF MachinePool role, provider_id_list rule 2",
			Fails:  model.Example{Args: lint, Files: awsPool("${data.aws_instance.member[id].availability_zone}", "${local.domains[0]}")},
		},
		Check: judging(theIDs, firstBreach(idsOfNodes, instancesAreListed)),
	}
}

func idsOfNodes(in *Input, s *situation) *breach {
	if s.topic != usualPool {
		return nil
	}
	nodes, _ := in.nodes(s)
	if len(nodes) == 0 {
		return nil
	}
	p := cmp.Or(s.Platform(), table.PlatformOf(in.sinks()[0].Resource().Type))
	if s.Platform() == nil && slices.ContainsFunc(in.sinks(), func(n *flow.Node) bool { return table.PlatformOf(n.Resource().Type) != p }) {
		return nil
	}

	for _, id := range texts(s.Output(contract.ProviderIDList)) {
		if slices.ContainsFunc(nodes, func(n trial.Node) bool { return mayBeID(id, in.endingOf(s, n), p) }) {
			continue
		}

		b := in.outputBreach(contract.ProviderIDList, "provider_id_list has %s, which none of their Nodes has", shown(id))
		b.with = "instances in the zones " + strings.Join(texts(s.Inputs[failureDomains]), " and ")
		return b.advising("build each ID from %s", p.Source).suspectedIf(in.mayBeInZoneOf(s, id, nodes) || in.setsOwnProviderID())
	}
	return nil
}

// mayBeInZoneOf reports an ID that is right if its instance is in another of the cluster's zones, where
// the module is not known to spread its group.
func (in *Input) mayBeInZoneOf(s *situation, id string, nodes []trial.Node) bool {
	sink := in.onlySink(s)
	if sink == nil || s.placement(sink) != nil && !in.staysInFewerZones(s) {
		return false
	}
	for _, zone := range in.trials().zones {
		if slices.ContainsFunc(nodes, func(n trial.Node) bool {
			return n.Zone != "" && strings.HasSuffix(id, strings.Replace(n.Ending, n.Zone, zone, 1))
		}) {
			return true
		}
	}
	return false
}

// endingOf is as much of a Node's provider ID as is certain.
func (in *Input) endingOf(s *situation, n trial.Node) string {
	zonal := s.Platform() != nil && strings.Contains(s.Platform().Ending, "{zone}")
	if zonal && !in.used(failureDomains) {
		return n.Name // the group is not in the made-up zones
	}
	return n.Ending
}

// mayBeID compares what follows the last gaps.
func mayBeID(id, ending string, p *table.Platform) bool {
	idTail := afterGaps(id)
	endingTail := afterGaps(ending)
	if idTail == id {
		return strings.HasSuffix(id, endingTail) && p.Pattern.MatchString(id)
	}
	return strings.HasSuffix(idTail, endingTail) || strings.HasSuffix(endingTail, idTail)
}

func afterGaps(text string) string {
	pieces := strings.Split(text, trial.Gap)
	return pieces[len(pieces)-1]
}

func instancesAreListed(in *Input, s *situation) *breach {
	if s.topic != usualPool {
		return nil
	}
	listed := texts(s.Output(contract.ProviderIDList))
	if len(listed) != usualReplicas {
		return nil
	}

	instances, _ := trial.List(s.Output(contract.Instances))
	for _, instance := range instances {
		id, known := trial.Text(trial.Field(instance, "provider_id"))
		if known && !slices.ContainsFunc(listed, func(other string) bool { return mayBeEqual(id, other) }) {
			return in.outputBreach(contract.Instances, "instances has the provider_id %s, which is not in provider_id_list", shown(id)).
				advising("use the IDs of provider_id_list").suspectedIf(true)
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
