package machinepool

import (
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	failureDomains        = "failure_domains"
	clusterFailureDomains = "cluster_failure_domains"
)

// placementArguments name the zones of a group or machine, or subnets in them.
var placementArguments = []string{
	"availability_zones", "vpc_zone_identifier", "subnet_ids", "distribution_policy_zones", "node_locations", "zones",
	"placement_configurations.availability_domain", "availability_zone", "zone",
}

// placement holds the zones in which a pool's instances may start.
type placement struct {
	trial.Argument
	// entries are zones or subnets, each of which may be unknown.
	entries []string
}

func (p *placement) empty() bool { return p != nil && len(p.entries) == 0 }

// placementOf returns the pool's zones in the scenario, or nil if not even their number is known.
func (s *scenario) placementOf(pool *flow.Node) *placement {
	var p *placement
	for _, r := range s.instancesOf(pool) {
		for _, a := range r.Find(placementArguments...) {
			if p == nil {
				p = &placement{Argument: a}
			}
			items, isList := trial.AsList(a.Value)
			if !isList && a.Value.Type() != cty.String {
				return nil
			}
			if !isList {
				items = []cty.Value{a.Value}
			}
			p.entries = append(p.entries, lists.Map(items, trial.KnownText)...)
		}
	}
	return p
}

// distinctCountUpperBound returns how many different strings the list may have. A partly unknown one
// may differ from all others.
func distinctCountUpperBound(list []string) int {
	fullyKnown := lists.Filter(list, func(text string) bool { return !strings.Contains(text, trial.UnknownMark) })
	return len(list) - len(fullyKnown) + len(lists.SortedUnique(fullyKnown))
}

// usesFewerZones reports whether the group uses fewer zones than failure_domains lists.
func (in *Input) usesFewerZones(s *scenario) bool {
	pool := in.onlyPoolResource(s)
	if pool == nil || !isScalingGroup(pool) {
		return false
	}
	placement := s.placementOf(pool)
	return placement != nil && distinctCountUpperBound(placement.entries) < len(knownStrings(s.Inputs[failureDomains]))
}
