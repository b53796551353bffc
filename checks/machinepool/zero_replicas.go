package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolZeroReplicas() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/zero-replicas", Severity: model.Warning,
			Title: "The pool does not work with 0 replicas",
			Why: "A MachinePool may be scaled to zero, and is healthy then. If the module rejects 0 or keeps a larger minimum, " +
				"the instances go on running.",
			Fix:    "Accept 0, pass it to the size and the minimum of the group, and report an empty pool of that size as healthy.",
			Source: "CAPTF MachinePool role, replicas (input)",
			Fails:  model.Example{Args: lint, Files: awsPool("var.autoscaling.min : var.replicas", "var.autoscaling.min : max(1, var.replicas)")},
		},
		Check: withOrWithoutSink(checkZeroReplicas),
	}
}

func checkZeroReplicas(in *Input, out *model.Sink) {
	t := in.trials()
	s := about(t.all, zeroReplicas)[0]
	if faults := t.faults(s); len(faults) > 0 {
		out.Report(cure(s.failed(faults[0]), "accept 0 replicas", nil))
		return
	}
	if !in.used(contract.Replicas) {
		return // pool/replicas-unused reports it
	}

	for _, sink := range in.sinks() {
		if in.boundsOf(sink).unpinned() {
			continue // pool/min-max-pin reports the same arguments
		}
		if least := in.sizeAtZero(s, sink); least.n > 0 {
			f := s.finding(least.at, sink.Address(), "%s is %d, so %s cannot be scaled to zero", least.name, least.n, sink.Address())
			out.Report(cure(f, "use var.replicas as it is while autoscaling is off", nil))
		}
	}

	h := s.health()
	if !t.accepts(s) || !h.flag.IsKnown() {
		in.checkHealthAtZero(out)
		return
	}

	// output/health-pending reports that state.
	onlyAtZero := h.unhealthy() && !t.usual.health().unhealthy()
	if onlyAtZero && h.state != "pending" {
		f := s.finding(in.healthPlace("healthy", "false"), "output."+contract.Health, "healthy is false, although the pool has all the instances that it should")
		out.Report(cure(f, "compare the number of instances with the desired count, not with 0", nil))
	}
}

// sizeAtZero asks the flow analysis where a trial has no instances to look at, as with an unknown count.
func (in *Input) sizeAtZero(s *situation, sink *flow.Node) sizeSetting {
	if least, known := in.leastSize(s, sink); known && in.trials().accepts(s) {
		return least
	}

	setting := in.sizeAboveZero(sink)
	if setting == nil {
		return sizeSetting{}
	}
	n, _ := trial.Int(setting.Value)
	return sizeSetting{setting.Attribute.Name, setting.Attribute.NameRange, n}
}

// sizeAboveZero returns the setting that keeps instances in a pool of 0 replicas, or nil.
func (in *Input) sizeAboveZero(sink *flow.Node) *flow.Setting {
	view := in.flows().In(zeroMode)
	group := view.Node(sink.Address())
	if group.Exists() == flow.No || in.refuses(fixedMode, sink) != flow.No {
		return nil
	}
	if !isGroup(group) {
		return allPositive(group.Settings("count"))
	}
	if group.Row().Size == nil {
		return nil
	}

	holders := []*flow.Node{group}
	if in.boundsOf(sink).needed {
		holders = append(holders, in.scalersOf(view, group)...)
	} else if s := allPositive(group.Settings(group.Row().Size.Argument)); s != nil {
		return s
	}

	var minimums []flow.Setting
	for _, n := range holders {
		if arguments := boundArguments(n); arguments != nil {
			minimums = append(minimums, n.Settings(arguments.Min)...)
		}
	}
	return allPositive(minimums)
}

// allPositive returns the first setting if all are above zero, and otherwise nil.
func allPositive(settings []flow.Setting) *flow.Setting {
	if len(settings) == 0 {
		return nil
	}
	for _, s := range settings {
		if n, _ := trial.Int(s.Value); n <= 0 {
			return nil
		}
	}
	return &settings[0]
}

func (in *Input) checkHealthAtZero(out *model.Sink) {
	health, hasHealth := in.output(contract.Health)
	list, hasList := in.output(contract.ProviderIDList)
	if !hasHealth || !hasList {
		return
	}
	empty := world{listedBy: in.flows().Free().SourcesOf(list).Nodes}
	if len(empty.listedBy) == 0 || slices.ContainsFunc(empty.listedBy, isGroup) {
		return // a list of members cannot be told from a list of groups
	}

	for _, a := range shape.Attribute(health, "state") {
		if word, _ := literalText(a.Expr); word == "pending" && empty.holds(in, a.Guards) {
			return // output/health-pending reports it
		}
	}

	// The fallback of a try has no guard, so only what differs from a full pool counts.
	full := world{desired: 3, members: 3, listedBy: empty.listedBy}
	for _, a := range shape.Attribute(health, "healthy") {
		unhealthy := append(slices.Clone(a.Guards), shape.Guard{Node: a.Node, Holds: false})
		if empty.holds(in, unhealthy) && !full.holds(in, unhealthy) {
			f := atNode(a.Node, health.Expr.Range(), "output."+contract.Health, "healthy is false while the pool is scaled to zero, although it has all the instances that it should")
			out.Report(cure(f, "compare the number of instances with the desired count, not with 0", nil))
			return
		}
	}
}
