package machinepool

import (
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

// deliveryState says whether an instance that starts after an apply gets the current value of an input,
// such as the renewed join token in var.bootstrap_data.
type deliveryState int

const (
	inputDelivered deliveryState = iota
	// deliveryUnknown means that lint cannot follow the input, for example into a remote module.
	deliveryUnknown
	// inputStale means that instances get an old value, for example because of ignore_changes.
	inputStale
	// inputAbsent means that instances do not get the input at all.
	inputAbsent
)

// deliveryResult is a deliveryState with the details for inputStale and inputAbsent.
type deliveryResult struct {
	state deliveryState
	// onlyFormat is the affected bootstrap format. It is empty if all accepted formats are affected.
	onlyFormat string
	// references lead from the input towards the user data.
	references []flow.Step
	whyStale   string
	causeAt    hcl.Range
}

// checkDelivery follows an input to the new instances of a pool. Modules often build their user data
// differently for each bootstrap format, and with or without labels, so it tries each combination that
// the module accepts. It returns the first certain failure, if there is one.
func (in *Input) checkDelivery(pool *flow.Node, input string) deliveryResult {
	var failures []deliveryResult
	accepted := 0
	anyUnknown := false
	for _, assumption := range formatAssumptions() {
		format, labelled := strings.CutSuffix(assumption, withLabelsSuffix)
		if input == contract.NodeLabels && !labelled {
			continue
		}
		rejected := in.moduleRejects(assumption, pool)
		if rejected == flow.Yes {
			continue
		}
		accepted++

		d := in.delivery(in.flowOfInputAssuming(input, assumption), pool, input)
		switch {
		case d.Certainty == flow.Yes:
			continue
		case d.Certainty == flow.Maybe, rejected == flow.Maybe:
			anyUnknown = true
		default:
			failures = append(failures, failedDelivery(d, format))
		}
	}

	switch {
	case len(failures) > 0:
		first := failures[0]
		if len(failures) == accepted {
			first.onlyFormat = ""
		}
		return first
	case anyUnknown:
		return deliveryResult{state: deliveryUnknown}
	}
	return deliveryResult{state: inputDelivered}
}

func failedDelivery(d flow.Delivery, format string) deliveryResult {
	state := inputAbsent
	if deliversOldValue(d) {
		state = inputStale
	}
	return deliveryResult{state: state, onlyFormat: format, references: d.Path, whyStale: d.Stuck, causeAt: d.At.Range}
}

func deliversOldValue(d flow.Delivery) bool { return d.Stuck != "" }

func (r deliveryResult) formatSuffix() string {
	if r.onlyFormat == "" {
		return ""
	}
	return " when var.bootstrap_format is " + r.onlyFormat
}

// delivery tries the ways in which an input can reach new instances: the labels argument of a managed
// node pool, the user data, an object that the user data fetches, and last any code that lint cannot
// analyze.
func (in *Input) delivery(view *flow.View, pool *flow.Node, input string) flow.Delivery {
	group := view.Node(pool.Address())
	if input == contract.NodeLabels && isManagedNodePool(group) {
		labels := argumentRef{group, typeFacts(group).Service.NodeLabels}
		if c := view.Of(group.Argument(labels.path), input); c != flow.No {
			return flow.Delivery{Certainty: c}
		}
		if labels.ignoresChangeOf(view, input) && view.Delivers(group, input).Certainty == flow.No {
			return in.ignoredDelivery(view, labels, input)
		}
	}
	d := view.Delivers(group, input)
	if d.Certainty != flow.No {
		return d
	}
	if fetched := view.Fetches(group, input); fetched.Certainty != flow.No || deliversOldValue(fetched) {
		d = fetched
	}
	if d.Certainty != flow.No {
		return d
	}
	if source, found := ignoredSourceOfUserData(view, group, input); found && !deliversOldValue(d) {
		return in.ignoredDelivery(view, source, input)
	}
	d.Certainty = in.reachesUnanalyzedCode(view, input)
	return d
}

// ignoredDelivery describes an input that gets no further than an argument in ignore_changes.
func (in *Input) ignoredDelivery(view *flow.View, ignored argumentRef, input string) flow.Delivery {
	return flow.Delivery{
		Certainty: in.reachesUnanalyzedCode(view, input),
		Stuck:     ignored.resource.Address() + "." + ignored.path + " is listed in ignore_changes",
		At:        flow.Step{Range: ignored.resource.Resource().Lifecycle.IgnoreAttribute.NameRange},
	}
}

// ignoredSourceOfUserData finds a resource, such as a terraform_data, that gives the user data an old value.
func ignoredSourceOfUserData(view *flow.View, group *flow.Node, input string) (argumentRef, bool) {
	templates, _ := launchTemplatesOf(group)
	for _, n := range append(templates, group) {
		if !isKnownType(n) {
			continue
		}
		for _, userData := range typeFacts(n).Payloads {
			if source, found := (argumentRef{n, userData.Argument}).ignoredSource(view, input); found {
				return source, true
			}
		}
	}
	return argumentRef{}, false
}

// reachesUnanalyzedCode returns Maybe if an input goes into a remote module, a provisioner, a provider
// configuration or a resource of unknown type, and otherwise No.
func (in *Input) reachesUnanalyzedCode(view *flow.View, input string) flow.Certainty {
	remoteModuleArguments, _ := view.Remote()
	out := min(flow.Maybe, max(view.Of(remoteModuleArguments, input), view.Of(view.Provisioned(), input)))
	for _, n := range view.Nodes() {
		if !n.Managed() || !isUnknownCloudType(n) {
			continue
		}
		if mayDependOn(view, n.Argument(anyArgument), input) {
			out = flow.Maybe
		}
	}
	return out
}
