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
			Title: "provider_id_list omits an instance of the pool, or lists one that does not belong there",
			Why: "The Cluster API Terraform provider (CAPTF) reports the module's provider_id_list output to Cluster API. Cluster API deletes the " +
				"Node of any instance that is missing from the list. The list must therefore be complete at all times, including while the group " +
				"scales in and still has more instances than its desired size. If the list contains a terminated instance or an instance of " +
				"another pool, the pool never appears to reach its desired size. Such an extra entry is reported as a warning, and a missing " +
				"entry normally as an error.",
			Fix: "Make provider_id_list contain every instance of the scaling group that is not terminated, and no other instance. Do not cut the " +
				"list to the desired number of instances, and do not filter it by zone or age.",
			Source: "CAPTF MachinePool role, provider_id_list rule 1",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("sort(local.ids)", "sort(slice(local.ids, 0, min(length(local.ids), var.replicas)))")},
		},
		Check: withNoteIfUncheckable(membersAspect, reportFirstViolation(checkLiveInstancesListed, checkLargePoolListed, checkOnlyOwnInstancesListed)),
	}
}

// checkLiveInstancesListed compares the length of provider_id_list with the live instances of a
// scenario (sample inputs with a simulated cloud).
func checkLiveInstancesListed(in *Input, s *scenario) *violation {
	// Without failure domains, the module chooses the zones, and may look for instances only there.
	if s.topic == noDomainsTopic {
		return nil
	}

	expected, countable := in.expectedMembers(s)
	if !countable {
		return nil
	}
	live := expected.count
	ids, known := trial.AsList(s.Output(contract.ProviderIDList))
	if !known {
		return nil
	}

	// The controller removes duplicates.
	listed := lists.Map(ids, trial.KnownText)
	if n := distinctCountUpperBound(listed); n < live {
		// A group with fewer zones than were requested may never have some of the simulated instances.
		return in.outputViolation(contract.ProviderIDList, "the provider_id_list output has only %d of the %d instances that are not terminated. "+
			"Cluster API deletes the Nodes of the missing instances", n, live).
			withAdvice("list every instance that is not terminated, whatever its state, zone or age, " +
				"and even if there are more instances than desired").asWarningIf(expected.uncertain || in.usesFewerZones(s))
	}
	if n := len(lists.SortedUnique(listed)); n > live && !in.mixesGroupAndMachines(s) {
		return in.outputViolation(contract.ProviderIDList, "the provider_id_list output has %d entries, but the number of instances that are not terminated is %d", n, live).
			withAdvice("list only the instances of the pool, and leave out terminated ones").asWarning()
	}
	return nil
}

// memberCount is the number of entries that provider_id_list should have.
type memberCount struct {
	count int
	// uncertain is true if a shorter list may be right too.
	uncertain bool
}

// expectedMembers counts the live instances of the simulated scaling group or, if the module has no
// group, its single machines.
func (in *Input) expectedMembers(s *scenario) (expected memberCount, countable bool) {
	live := len(s.liveMembers())
	hasUnrecognizedFilter := s.DependsOnGuessedMembers(contract.ProviderIDList)
	if s.simulatesGroup() {
		return memberCount{count: live, uncertain: hasUnrecognizedFilter}, true
	}
	pools := in.poolResources()
	if len(pools) == 0 || slices.ContainsFunc(pools, isScalingGroup) {
		return memberCount{}, false
	}
	if live != len(s.Cloud.Members) || in.poolWithUnknownCount(s) != nil { // The counts differ if a member is terminated.
		return memberCount{}, false
	}
	// Of several resources, some may not be Nodes.
	return memberCount{count: len(s.instancesOf(pools...)), uncertain: len(pools) > 1}, true
}

var mayTruncateList = regexp.MustCompile(`slice\(|chunklist\(| if \w+ <`)

// checkLargePoolListed finds a module that cuts provider_id_list to 1000 entries, a limit that applies
// only to status.instances. Simulating a larger pool is slow, so it runs once, and only if the source
// may truncate a list.
func checkLargePoolListed(in *Input, s *scenario) *violation {
	const size = 1001

	if s.topic != typicalPoolTopic || !s.simulatesGroup() {
		return nil
	}
	if !in.anyFileMatches(mayTruncateList) {
		return nil
	}

	large := replicasScenario(otherSizeTopic, size)
	// Use an evaluator of its own, so that the large pool does not exhaust the step budget of the other
	// scenarios.
	separate := scenarioSet{sampleValues: in.scenarios().sampleValues, evaluator: trial.New(in.Module, in.Contract)}
	separate.baseRun = separate.evaluator.Start(s.Inputs, trial.Cloud{})
	separate.start(large)
	v := checkLiveInstancesListed(in, large)
	if v == nil || !in.scenarios().applySucceeds(large) {
		return nil
	}
	v.inputDescription = large.description
	return v
}

// poolTag matches a tag that may tell pools apart.
var poolTag = regexp.MustCompile(`(?i)group|pool|name`)

// checkOnlyOwnInstancesListed finds a query that selects the instances of every pool in the cluster.
func checkOnlyOwnInstancesListed(in *Input, s *scenario) *violation {
	if s.topic != typicalPoolTopic {
		return nil
	}
	list, declared := in.outputExpr(contract.ProviderIDList)
	if !declared {
		return nil
	}
	source := in.memberQuery(list)
	if source == nil {
		return nil
	}

	// The query is at fault if it names the sample cluster, and has nothing that may identify the pool.
	address := source.Address()
	query := s.argumentText(address, "filter", "instance_tags")
	if strings.Contains(query, trial.UnknownMark) || strings.Contains(query, samplePool) {
		return nil
	}
	if !strings.Contains(query, sampleCluster) || poolTag.MatchString(query) {
		return nil
	}
	v := newViolation(source.Resource().Block.DefRange(), address, "%s lists the instances of both pools, "+
		"so provider_id_list includes instances that do not belong to this pool", address)
	v.inputDescription = "a second pool in the same cluster"
	return v.withAdvice("make the data source filter by the tag aws:autoscaling:groupName").asWarning()
}
