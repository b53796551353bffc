package machinepool

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolSizeMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/size-mismatch", Severity: model.Warning,
			Title: "The group gets another size than the inputs ask for",
			Why: "Without autoscaling, replicas is the size of the pool. With it, the limits are those of var.autoscaling. A module that rounds, " +
				"caps or pads these runs another number of nodes than the MachinePool says.",
			Fix:    "Pass var.replicas, var.autoscaling.min and var.autoscaling.max unchanged, and reject with a precondition what the cloud cannot do.",
			Source: "CAPTF MachinePool role, replicas (input) and autoscaling (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("? var.autoscaling.min :", "? max(1, var.autoscaling.min) :")},
		},
		Check: judging(theSize, firstBreach(fixedSize, fixedLimits, autoscaledLimits, scheduledSize)),
	}
}

const (
	whileFixed  = "set %s to exactly var.replicas while autoscaling is off"
	whileScaled = "set %s to exactly %s while autoscaling is on"
)

// sizeSetting is an argument with a number of instances.
type sizeSetting struct {
	name string
	at   hcl.Range
	n    int
}

func bySize(a, b sizeSetting) int { return a.n - b.n }

// sizeSettings lists the values of one argument of each resource. It is empty if any is unknown.
func sizeSettings(resources []*trial.Resource, argument func(*provider.Row) string) []sizeSetting {
	var out []sizeSetting
	for _, r := range resources {
		for _, a := range r.Find(argument(r.Row)) {
			n, known := trial.Int(a.Value)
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

// limitHolders are the instances of a group and of the scalers that act on it.
func (in *Input) limitHolders(s *situation, group *flow.Node) []*trial.Resource {
	all := s.instancesOf(append(in.scalersOf(in.flows().Free(), group), group)...)
	return lists.Filter(all, func(r *trial.Resource) bool {
		for _, a := range r.Find("enabled", "is_enabled", "autoscaling_policy.mode") {
			if slices.Contains([]string{"false", "OFF", trial.Gap}, trial.Sketch(a.Value)) {
				return false
			}
		}
		return true
	})
}

// leastSize is the setting below which the instances of a sink do not fall, together.
func (in *Input) leastSize(s *situation, sink *flow.Node) (least sizeSetting, known bool) {
	instances := s.instancesOf(sink)
	if len(instances) == 0 {
		return least, false
	}
	if !isGroup(sink) {
		count := sink.Resource().Count
		if count == nil {
			return least, false
		}
		return sizeSetting{"count", count.Range(), len(instances)}, true
	}
	if !hasDesiredCount(sink) {
		return least, false
	}

	var candidates []sizeSetting
	if !sink.Ignores(sink.Row().Size.Argument) {
		candidates = total(sizeSettings(instances, desiredArgument))
	}
	minimums := sizeSettings(in.limitHolders(s, sink), minArgument)
	if len(minimums) == len(instances) {
		minimums = total(minimums)
	}
	if len(minimums) > 0 {
		candidates = append(candidates, slices.MinFunc(minimums, bySize))
	}
	if len(candidates) == 0 {
		return least, false
	}
	return slices.MaxFunc(candidates, bySize), true
}

// total adds settings up into the first.
func total(settings []sizeSetting) []sizeSetting {
	if len(settings) == 0 {
		return nil
	}
	sum := settings[0]
	for _, other := range settings[1:] {
		sum.n += other.n
	}
	return []sizeSetting{sum}
}

// poolSize is what the inputs ask for. low and high are just replicas, unless autoscaling is on.
type poolSize struct {
	replicas, low, high int
	scales              bool
}

func sizeWith(changes inputs) *poolSize {
	replicas := usualReplicas
	if changed, found := changes[contract.Replicas]; found {
		replicas, _ = trial.Int(changed)
	}

	size := &poolSize{replicas: replicas, low: replicas, high: replicas}
	if a, found := changes[contract.Autoscaling]; found && a.GetAttr("enabled").True() {
		size.scales = true
		size.low, _ = trial.Int(a.GetAttr("min"))
		size.high, _ = trial.Int(a.GetAttr("max"))
	}
	return size
}

func (s *situation) replicas() int { return s.size.replicas }

func (s *situation) sizeRange() (low, high int, scales bool) {
	return s.size.low, s.size.high, s.size.scales
}

// onlySink is nil unless one resource holds all members.
func (in *Input) onlySink(s *situation) *flow.Node {
	sinks := lists.Filter(in.sinks(), func(n *flow.Node) bool { return len(s.instancesOf(n)) > 0 })
	if len(sinks) != 1 {
		return nil
	}
	return sinks[0]
}

// sizedSink is onlySink, unless its sizes count for each zone.
func (in *Input) sizedSink(s *situation) *flow.Node {
	sink := in.onlySink(s)
	if sink == nil || sink.Resource().Type == "google_container_node_pool" {
		return nil
	}
	return sink
}

func fixedSize(in *Input, s *situation) *breach {
	sink := in.sizedSink(s)
	if _, _, scales := s.sizeRange(); scales || sink == nil {
		return nil
	}

	sizes := total(sizeSettings(s.instancesOf(sink), desiredArgument))
	least, known := in.leastSize(s, sink)
	decides := !isGroup(sink) || least.n > s.replicas()
	if known && decides {
		sizes = append(sizes, least)
	}
	for _, size := range sizes {
		if size.n != s.replicas() {
			return breachAt(size.at, sink.Address(), "%s of %s comes to %d", size.name, sink.Address(), size.n).advising(whileFixed, size.name)
		}
	}
	return nil
}

// fixedLimits looks for limits that keep a pool from its replicas, or let a scaler take it elsewhere.
func fixedLimits(in *Input, s *situation) *breach {
	sink := in.sizedSink(s)
	if _, _, scales := s.sizeRange(); scales || sink == nil {
		return nil
	}
	if s.Group() == "" || s.replicas() == 0 {
		return nil
	}

	holders := in.limitHolders(s, sink)
	scaled := slices.ContainsFunc(s.Resources(), func(r *trial.Resource) bool {
		return r.Row.Kind == provider.Scaler && slices.Contains(holders, r)
	})
	for _, high := range sizeSettings(holders, maxArgument) {
		mayGrow := scaled && high.n > s.replicas()
		if mayGrow || high.n < s.replicas() {
			return breachAt(high.at, sink.Address(), "%s is %d although autoscaling is off", high.name, high.n).advising(whileFixed, high.name)
		}
	}
	return nil
}

func autoscaledLimits(in *Input, s *situation) *breach {
	sink := in.sizedSink(s)
	low, high, scales := s.sizeRange()
	if !scales || sink == nil {
		return nil
	}
	if high == 0 {
		return nil // several clouds need a maximum of 1
	}

	holders := in.limitHolders(s, sink)
	minimums := sizeSettings(holders, minArgument)
	maximums := sizeSettings(holders, maxArgument)
	if len(minimums) == 0 || len(maximums) == 0 {
		return nil
	}
	if s.Group() == "" {
		minimums = total(minimums)
		maximums = total(maximums)
	}

	// A scaler may have narrower profiles too, for nights for example.
	if least := slices.MinFunc(minimums, bySize); least.n != low {
		return breachAt(least.at, sink.Address(), "%s comes to %d", least.name, least.n).advising(whileScaled, least.name, "var.autoscaling.min")
	}
	if most := slices.MaxFunc(maximums, bySize); most.n != high {
		return breachAt(most.at, sink.Address(), "%s comes to %d", most.name, most.n).advising(whileScaled, most.name, "var.autoscaling.max")
	}
	for _, size := range total(sizeSettings(s.instancesOf(sink), desiredArgument)) {
		if size.n < low || size.n > high {
			return breachAt(size.at, sink.Address(), "%s comes to %d", size.name, size.n).advising(whileScaled, size.name, "var.replicas")
		}
	}
	return nil
}

// scheduledSize looks for a scheduled action that overwrites the limits of the group.
func scheduledSize(_ *Input, s *situation) *breach {
	const leftAsItIs = -1

	low, high, _ := s.sizeRange()
	for _, r := range s.Resources() {
		if r.Declared.Type != "aws_autoscaling_schedule" || s.Group() == "" {
			continue
		}
		for _, a := range r.Find("min_size", "max_size") {
			n, known := trial.Int(a.Value)
			if !known || n == leftAsItIs {
				continue
			}
			if n < low || n > high {
				return breachAt(a.At, r.Address, "%s sets %s to %d", r.Address, a.Path, n).advising("set %s to -1, which leaves the limit as it is", a.Path)
			}
		}
	}
	return nil
}
