package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

// missingDelivery says that new instances of a pool do not get the current value of an input.
type missingDelivery struct {
	flow.Delivery
	// format is the affected bootstrap format. It is empty if all that the module accepts are affected.
	format string
}

// findMissingDelivery analyzes the module in one mode (set of known inputs) for each bootstrap format
// that it accepts, with and without labels. It returns the first in which new instances certainly do
// not get the input. undecided is true if that is unknown for any.
func (in *Input) findMissingDelivery(pool *flow.Node, input string) (out *missingDelivery, undecided bool) {
	acceptedModes, missingModes := 0, 0
	for _, assumption := range formatAssumptions() {
		format, labelled := strings.CutSuffix(assumption, withLabelsSuffix)
		if input == contract.NodeLabels && !labelled {
			continue
		}
		refused := in.moduleRejects(assumption, pool)
		if refused == flow.Yes {
			continue
		}
		acceptedModes++

		d := in.delivery(in.flowOfInputAssuming(input, assumption), pool, input)
		switch {
		case d.Certainty == flow.Yes:
			continue
		case d.Certainty == flow.Maybe, refused == flow.Maybe:
			undecided = true
		default:
			missingModes++
			if out == nil {
				out = &missingDelivery{d, format}
			}
		}
	}

	if out != nil && missingModes == acceptedModes {
		out.format = ""
	}
	return out, undecided
}

func (m *missingDelivery) formatSuffix() string {
	if m.format == "" {
		return ""
	}
	return " when var.bootstrap_format is " + m.format
}

// delivery reports whether new instances get an input, in their user data or from an object store.
func (in *Input) delivery(view *flow.View, pool *flow.Node, input string) flow.Delivery {
	group := view.Node(pool.Address())
	if input == contract.NodeLabels && isManagedNodePool(group) {
		if c := view.Of(group.Argument(typeFacts(group).Service.NodeLabels), input); c != flow.No {
			return flow.Delivery{Certainty: c}
		}
	}
	d := view.Delivers(group, input)
	if d.Certainty != flow.No {
		return d
	}
	if fetched := view.Fetches(group, input); fetched.Certainty != flow.No || fetched.Stuck != "" { // Stuck says why a stored value is stale.
		d = fetched
	}
	if d.Certainty == flow.No {
		d.Certainty = in.reachesUnanalyzedCode(view, input)
	}
	return d
}

// reachesUnanalyzedCode returns Maybe if an input goes into a remote module, a provisioner, a provider
// configuration or a resource of unknown type, and otherwise No.
func (in *Input) reachesUnanalyzedCode(view *flow.View, input string) flow.Certainty {
	remote, _ := view.Remote()
	out := min(flow.Maybe, max(view.Of(remote, input), view.Of(view.Provisioned(), input)))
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
