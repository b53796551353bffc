package machinepool

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func outputMembersMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/members-mismatch", Severity: model.Error,
			Title: "provider_id_list is not the list of live instances",
			Why: "Cluster API deletes the Node of a live instance that is left out, even if the group has more than it should. A terminated or " +
				"foreign instance in the list keeps the pool from converging, which is a warning.",
			Fix:    "List every instance of the group that is not terminated, whatever the desired count, its zone or its age.",
			Source: "CAPTF MachinePool role, provider_id_list rule 1",
			Fails:  model.Example{Args: lint, Files: awsPool("sort(local.ids)", "sort(slice(local.ids, 0, min(length(local.ids), var.replicas)))")},
		},
		Check: judging(theMembers, firstBreach(listsLiveMembers, listsLargePool, listsOwnMembers)),
	}
}

func listsLiveMembers(in *Input, s *situation) *breach {
	if s.topic == noDomains {
		return nil // the module chose the zones, and may look only there
	}

	live := len(s.liveMembers())
	doubt := s.GuessesMembers(contract.ProviderIDList)
	if s.Platform() == nil {
		// Single machines are their own list.
		sinks := in.sinks()
		if len(sinks) == 0 || slices.ContainsFunc(sinks, isGroup) {
			return nil
		}
		if live != len(s.Cloud.Members) || in.uncountedSink(s) != nil {
			return nil
		}
		live = len(s.instancesOf(sinks...))
		doubt = len(sinks) > 1 // some may be no Nodes
	}

	ids, known := trial.List(s.Output(contract.ProviderIDList))
	if !known {
		return nil
	}

	// The controller removes duplicates.
	listed := lists.Map(ids, trial.Sketch)
	if n := mostDistinct(listed); n < live {
		return in.outputBreach(contract.ProviderIDList, "provider_id_list has %d of %d live instances: Cluster API deletes the Nodes of the others", n, live).
			advising("list every instance that is not terminated, whatever its state, zone or age and the desired count").suspectedIf(doubt || in.staysInFewerZones(s))
	}
	if n := len(lists.Set(listed)); n > live {
		return in.outputBreach(contract.ProviderIDList, "provider_id_list has %d entries for %d live instances", n, live).
			advising("list only the instances of the pool, and leave out terminated ones").suspectedIf(true)
	}
	return nil
}

// mayCut matches the ways to cut a list at a fixed length.
var mayCut = regexp.MustCompile(`slice\(|chunklist\(| if \w+ <`)

// listsLargePool tries more members than status.instances holds. That is slow, so only a module that may cut a list gets it.
func listsLargePool(in *Input, s *situation) *breach {
	const size = 1001

	if s.topic != usualPool || s.Platform() == nil {
		return nil
	}
	if !in.hasText(mayCut) {
		return nil
	}

	large := withReplicas(otherSize, size)
	apart := trials{sample: in.trials().sample, evaluator: trial.New(in.Module, in.Contract)}
	apart.base = apart.evaluator.Try(s.Inputs, trial.Cloud{})
	apart.start(large)
	b := listsLiveMembers(in, large)
	if b == nil || !in.trials().accepts(large) {
		return nil
	}
	b.with = large.with
	return b
}

// poolTag matches a tag that may tell pools apart.
var poolTag = regexp.MustCompile(`(?i)group|pool|name`)

// listsOwnMembers looks for a query that is the same for every pool of a cluster.
func listsOwnMembers(in *Input, s *situation) *breach {
	if s.topic != usualPool {
		return nil
	}
	list, declared := in.output(contract.ProviderIDList)
	if !declared {
		return nil
	}
	source := in.memberQuery(list)
	if source == nil {
		return nil
	}

	address := source.Address()
	query := s.written(address, "filter", "instance_tags")
	if strings.Contains(query, trial.Gap) || strings.Contains(query, samplePool) {
		return nil
	}
	if !strings.Contains(query, sampleCluster) || poolTag.MatchString(query) {
		return nil
	}
	b := breachAt(source.Resource().Block.DefRange(), address, "%s lists the instances of both", address)
	b.with = "two pools in one cluster"
	return b.advising("filter by the tag aws:autoscaling:groupName").suspectedIf(true)
}
