package machinepool

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// poolSize is the size that the inputs ask for. low and high equal replicas unless autoscaling is on.
type poolSize struct {
	replicas, low, high int
	autoscaled          bool
}

// requestedSize reads the size from the inputs that a scenario overrides. Without overrides, the pool
// has a fixed size of typicalReplicas.
func requestedSize(changes inputs) *poolSize {
	replicas := typicalReplicas
	if changed, found := changes[contract.Replicas]; found {
		replicas, _ = trial.AsInt(changed)
	}

	size := &poolSize{replicas: replicas, low: replicas, high: replicas}
	if a, found := changes[contract.Autoscaling]; found && a.GetAttr("enabled").True() {
		size.autoscaled = true
		size.low, _ = trial.AsInt(a.GetAttr("min"))
		size.high, _ = trial.AsInt(a.GetAttr("max"))
	}
	return size
}

func (s *scenario) replicas() int { return s.size.replicas }

// simulatesGroup reports whether the module has one scaling group, of a type whose instances lint can
// simulate.
func (s *scenario) simulatesGroup() bool { return s.Platform() != nil }

func (s *scenario) hasExactlyOneGroup() bool { return s.GroupType() != "" }

// sizeSetting is a number of instances that the module sets in a scenario, such as min_size = 2.
type sizeSetting struct {
	name string
	at   hcl.Range
	size int
}

func bySize(a, b sizeSetting) int { return a.size - b.size }

// sizeSettings lists the values of one argument of each resource. It is empty if any is unknown.
func sizeSettings(resources []*trial.Resource, argument func(*provider.Row) string) []sizeSetting {
	var out []sizeSetting
	for _, r := range resources {
		for _, a := range r.Find(argument(r.TypeFacts)) {
			n, known := trial.AsInt(a.Value)
			if !known {
				return nil
			}
			out = append(out, sizeSetting{a.Path, a.At, n})
		}
	}
	return out
}

func desiredArgument(row *provider.Row) string { return cmp.Or(row.Size, &provider.Size{}).Argument }

func minArgument(row *provider.Row) string { return cmp.Or(row.Bounds, &provider.Bounds{}).Min }

func maxArgument(row *provider.Row) string { return cmp.Or(row.Bounds, &provider.Bounds{}).Max }

// sumSizes adds up the sizes of several groups that share a pool. It returns one setting, with the name
// and position of the first, or none for an empty list.
func sumSizes(settings []sizeSetting) []sizeSetting {
	if len(settings) == 0 {
		return nil
	}
	sum := settings[0]
	for _, other := range settings[1:] {
		sum.size += other.size
	}
	return []sizeSetting{sum}
}

// groupAndEnabledScalers returns the group and its enabled scalers (autoscaler resources), as evaluated
// in a scenario.
func (in *Input) groupAndEnabledScalers(s *scenario, group *flow.Node) []*trial.Resource {
	all := s.instancesOf(append(in.scalersOf(in.allInputsFlow(), group), group)...)
	return lists.Filter(all, func(r *trial.Resource) bool {
		for _, a := range r.Find("enabled", "is_enabled", "autoscaling_policy.mode") {
			if slices.Contains([]string{"false", "OFF", trial.UnknownMark}, trial.KnownText(a.Value)) {
				return false
			}
		}
		return true
	})
}

// smallestSize returns the setting that keeps the pool from getting any smaller. For single machines
// that is their count. For a scaling group, it is the larger of the desired count, unless that is in
// ignore_changes, and the minimum. With desired_capacity = 0 and min_size = 1, it is min_size.
func (in *Input) smallestSize(s *scenario, pool *flow.Node) (least sizeSetting, known bool) {
	instances := s.instancesOf(pool)
	if len(instances) == 0 {
		return least, false
	}
	if !isScalingGroup(pool) {
		return in.machineCountSetting(pool, len(instances)), true
	}
	if !hasDesiredCount(pool) {
		return least, false
	}

	var candidates []sizeSetting
	if !pool.Ignores(typeFacts(pool).Size.Argument) {
		candidates = sumSizes(sizeSettings(instances, desiredArgument))
	}
	minimums := sizeSettings(in.groupAndEnabledScalers(s, pool), minArgument)
	// If count or for_each creates several groups with one minimum each, the minimums add up. Otherwise
	// they are alternatives, such as the profiles of an autoscaler, and the lowest applies.
	if len(minimums) == len(instances) {
		minimums = sumSizes(minimums)
	}
	if len(minimums) > 0 {
		candidates = append(candidates, slices.MinFunc(minimums, bySize))
	}
	if len(candidates) == 0 {
		return least, false
	}
	return slices.MaxFunc(candidates, bySize), true
}

// onlyPoolResource returns the one resource that provides all instances in the scenario, or nil.
func (in *Input) onlyPoolResource(s *scenario) *flow.Node {
	pools := lists.Filter(in.poolResources(), func(n *flow.Node) bool { return len(s.instancesOf(n)) > 0 })
	if len(pools) != 1 {
		return nil
	}
	return pools[0]
}

// poolResourceWithTotalSize is like onlyPoolResource, but ignores machines that are not Nodes, and
// excludes GKE node pools, whose sizes are per zone.
func (in *Input) poolResourceWithTotalSize(s *scenario) *flow.Node {
	groups, machines := in.activeGroupsAndMachines(s)
	sources := slices.Concat(groups, machines)
	if len(sources) != 1 || sources[0].Resource().Type == "google_container_node_pool" {
		return nil
	}
	return sources[0]
}
