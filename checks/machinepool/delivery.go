package machinepool

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

// lacking is a format of the payload in which new members do not get an input.
type lacking struct {
	flow.Delivery
	// format is empty when it is so in every format that the module takes.
	format string
}

// lacks looks for a format in which new members of a sink certainly do not get
// an input, without labels or with some. open is true when that cannot be told.
// What the module refuses is left out.
func (in *Input) lacks(sink *flow.Node, input string) (out *lacking, open bool) {
	taken, lost := 0, 0
	for _, mode := range starts() {
		format, labelled := strings.CutSuffix(mode, withLabels)
		if input == contract.NodeLabels && !labelled {
			continue
		}
		refused := in.refuses(mode, sink)
		if refused == flow.Yes {
			continue
		}
		taken++

		d := in.delivery(in.flows().OfIn(input, mode), sink, input)
		switch {
		case d.Certainty == flow.Yes:
		case d.Certainty == flow.Maybe, refused == flow.Maybe:
			open = true
		default:
			lost++
			if out == nil {
				out = &lacking{d, format}
			}
		}
	}

	if out != nil && lost == taken {
		out.format = ""
	}
	return out, open
}

// inFormat is the end of a message about a format.
func (l *lacking) inFormat() string {
	if l.format == "" {
		return ""
	}
	return " (bootstrap_format " + l.format + ")"
}

// delivery says whether new members of a sink get an input: in what they are
// launched with, or from an object store. What goes into resources that nothing
// is known of may reach them too.
func (in *Input) delivery(view *flow.View, sink *flow.Node, input string) flow.Delivery {
	group := view.Node(sink.Address())
	if input == contract.NodeLabels && inService(group) {
		if c := view.Of(group.Argument(group.Row().Service.NodeLabels), input); c != flow.No {
			return flow.Delivery{Certainty: c}
		}
	}
	d := view.Delivers(group, input)
	if d.Certainty != flow.No {
		return d
	}
	if fetched := view.Fetches(group, input); fetched.Certainty != flow.No || fetched.Stuck != "" {
		d = fetched
	}
	if d.Certainty == flow.No {
		d.Certainty = in.aside(view, input)
	}
	return d
}

// aside tells whether an input may reach members in a way that cannot be
// followed.
func (in *Input) aside(view *flow.View, input string) flow.Certainty {
	remote, _ := view.Remote()
	out := min(flow.Maybe, max(view.Of(remote, input), view.Of(view.Provisioned(), input)))
	for _, n := range view.Nodes() {
		if !n.Managed() || !unknownCloudType(n) {
			continue
		}
		if view.Of(n.Argument("*"), input) != flow.No {
			out = flow.Maybe
		}
	}
	return out
}
