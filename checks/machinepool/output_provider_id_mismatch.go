package machinepool

import (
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
			Title: "An entry of provider_id_list differs from the provider ID of the instance's Node",
			Why: "The Cluster API Terraform provider (CAPTF) reports the module's provider_id_list output to Cluster API, which compares each " +
				"entry with spec.providerID of the Nodes. If an entry has a different zone, name or letter case, the Node is never linked to the " +
				"MachinePool, and is eventually deleted. If only the instances output has IDs that differ from provider_id_list, the finding is a " +
				"warning.",
			Fix: "Build each provider ID from the zone and name of that particular instance. Use the same IDs in the provider_id_list and " +
				"instances outputs.",
			Source: "CAPTF MachinePool role, provider_id_list rule 2",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("${data.aws_instance.member[id].availability_zone}", "${local.domains[0]}")},
		},
		Check: withNoteIfUncheckable(providerIDsAspect, reportFirstViolation(checkIDsMatchNodes, checkIDsHaveNoRegion, checkInstancesAreListed)),
	}
}

// checkIDsMatchNodes compares provider_id_list with the IDs of the simulated Nodes of a typical pool.
// Those are spread over two zones, so a module that puts the first zone into every ID gets some of them
// wrong.
func checkIDsMatchNodes(in *Input, s *scenario) *violation {
	if s.topic != typicalPoolTopic {
		return nil
	}
	nodes, _ := in.simulatedNodes(s)
	if len(nodes) == 0 {
		return nil
	}
	platform, isUniform := in.platformOfNodes(s)
	if !isUniform {
		return nil
	}

	for _, id := range knownStrings(s.Output(contract.ProviderIDList)) {
		if form, found := distributionIDForm(id); found { // the Kubernetes distribution sets the ID, and not the cloud
			if v := in.checkNodeNameID(id, form); v != nil {
				return v
			}
			continue
		}
		if slices.ContainsFunc(nodes, func(n trial.Node) bool { return mayMatchID(id, in.expectedIDSuffix(s, n), platform) }) {
			continue
		}

		v := in.outputViolation(contract.ProviderIDList, "the provider_id_list output contains %s, which is not the provider ID of any Node. "+
			"Cluster API cannot match this entry to a Node", quoteOutputValue(id))
		v.inputDescription = "instances in the zones " + strings.Join(knownStrings(s.Inputs[failureDomains]), " and ")
		// If the user data gives the kubelet a provider ID, that may have any form.
		mayBeCorrect := in.matchesInAnotherZone(s, id, nodes) || in.setsOwnProviderID()
		return v.withAdvice("build each ID from %s", platform.IDAdvice).asWarningIf(mayBeCorrect)
	}
	return nil
}

func checkIDsHaveNoRegion(in *Input, s *scenario) *violation {
	if s.topic != typicalPoolTopic || !hasRegionInPlaceOfZone(s) {
		return nil
	}
	return in.outputViolation(contract.ProviderIDList, "the entries of provider_id_list contain the region where the provider ID of a Node has the zone. "+
		"Cluster API cannot match these entries to Nodes").
		withAdvice("build each ID from the availability_zone of that instance").asWarningIf(in.setsOwnProviderID())
}

// hasRegionInPlaceOfZone finds IDs such as "aws:///${data.aws_region.current.name}/${id}".
func hasRegionInPlaceOfZone(s *scenario) bool {
	hasZone := func(run *trial.Run, zone string) bool {
		ids := knownStrings(run.Output(contract.ProviderIDList))
		return slices.ContainsFunc(ids, func(id string) bool { return strings.HasPrefix(id, "aws:///"+zone+"/") })
	}
	region := sampleRegions["aws"]
	if hasZone(s.Run, trial.UnknownMark) {
		return hasZone(s.InRegion(region), region)
	}
	return hasZone(s.Run, region)
}

// platformOfNodes returns the description of the pool's provider IDs. isUniform is false for single machines
// of several kinds, whose IDs have different forms.
func (in *Input) platformOfNodes(s *scenario) (platform *table.Platform, isUniform bool) {
	if s.simulatesGroup() {
		return s.Platform(), true
	}
	platform = table.PlatformOf(in.poolResources()[0].Resource().Type)
	isOtherPlatform := func(n *flow.Node) bool { return table.PlatformOf(n.Resource().Type) != platform }
	return platform, !slices.ContainsFunc(in.poolResources(), isOtherPlatform)
}

// checkNodeNameID checks an ID such as rke2://NAME.
func (in *Input) checkNodeNameID(id string, form table.IDForm) *violation {
	// The ID ends in the Node's name, which is not simulated. output/provider-id-format reports a
	// wrong prefix.
	if name := strings.TrimPrefix(id, form.Prefix); form.MayStartWith(id) && strings.Contains(name, "/") {
		return in.outputViolation(contract.ProviderIDList, "the provider_id_list output contains %s. "+
			"The text after :// must be the name of a Node, which cannot contain a slash", quoteOutputValue(id)).
			withAdvice("use the form %s for each entry", form.Example).asWarningIf(in.setsOwnProviderID())
	}
	return nil
}

// matchesInAnotherZone reports whether a mismatch may be due to the simulation. A module that keeps its
// group in one zone may rightly put that zone into every ID, although lint simulated instances in two.
func (in *Input) matchesInAnotherZone(s *scenario, id string, nodes []trial.Node) bool {
	pool := in.onlyPoolResource(s)
	if pool == nil {
		return false
	}
	if s.placementOf(pool) != nil && !in.usesFewerZones(s) { // It uses the simulated zones.
		return false
	}
	for _, zone := range in.scenarios().zones {
		if slices.ContainsFunc(nodes, func(n trial.Node) bool {
			return n.Zone != "" && strings.HasSuffix(id, strings.Replace(n.IDSuffix, n.Zone, zone, 1))
		}) {
			return true
		}
	}
	return false
}

// expectedIDSuffix returns the end of a Node's provider ID, as far as it is certain.
func (in *Input) expectedIDSuffix(s *scenario, n trial.Node) string {
	zonal := s.simulatesGroup() && strings.Contains(s.Platform().IDSuffix, "{zone}")
	if zonal && !in.usesInput(failureDomains) {
		return n.IDName // The group may not be in the simulated zones.
	}
	return n.IDSuffix
}

// mayMatchID reports whether an evaluated ID can have the expected ending, which on AWS is the zone and
// the instance ID. In both strings, trial.UnknownMark replaces text that only an apply would show, so
// only what follows the last mark is compared. A fully known ID must also have the format of the
// platform.
func mayMatchID(id, ending string, p *table.Platform) bool {
	idTail := knownSuffix(id)
	endingTail := knownSuffix(ending)
	if idTail == id { // The whole ID is known.
		return strings.HasSuffix(id, endingTail) && p.Pattern.MatchString(id)
	}
	return strings.HasSuffix(idTail, endingTail) || strings.HasSuffix(endingTail, idTail)
}

func knownSuffix(text string) string {
	pieces := strings.Split(text, trial.UnknownMark)
	return pieces[len(pieces)-1]
}

// checkInstancesAreListed finds an entry of the instances output whose ID is not in provider_id_list.
func checkInstancesAreListed(in *Input, s *scenario) *violation {
	if s.topic != typicalPoolTopic {
		return nil
	}
	listed := knownStrings(s.Output(contract.ProviderIDList))
	if len(listed) != typicalReplicas {
		return nil // Only a list with one ID for each instance can be compared.
	}

	instances, _ := trial.AsList(s.Output(contract.Instances))
	for _, instance := range instances {
		id, known := trial.AsString(trial.Field(instance, "provider_id"))
		if known && !slices.ContainsFunc(listed, func(other string) bool { return mayBeEqual(id, other) }) {
			return in.outputViolation(contract.Instances, "the instances output contains the provider_id %s, "+
				"which is not in the provider_id_list output", quoteOutputValue(id)).
				withAdvice("use the same provider IDs in the instances output as in provider_id_list").asWarning()
		}
	}
	return nil
}

// mayBeEqual compares two strings up to their first unknown parts.
func mayBeEqual(a, b string) bool {
	a, _, aIsPartial := strings.Cut(a, trial.UnknownMark)
	b, _, bIsPartial := strings.Cut(b, trial.UnknownMark)
	switch {
	case aIsPartial && strings.HasPrefix(b, a), bIsPartial && strings.HasPrefix(a, b):
		return true
	default:
		return a == b
	}
}
