package machinepool

import (
	"slices"
	"strconv"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolBootstrapStale() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-stale", Severity: model.Error,
			Title: "New instances start with an old bootstrap payload",
			Why: "A join token is valid for 15 minutes. A launch configuration with older bootstrap data starts machines that cannot join, so the " +
				"first scale-out or repair after that fails.",
			Fix: "Write the bootstrap data to the launch configuration on every apply, and make the group use it: do not put user data in " +
				"ignore_changes, and use \"$Latest\" or update_default_version = true.",
			Source: "CAPTF MachinePool role, Bootstrap rotation",
			Fails:  model.Example{Args: lint, Files: awsPool("  update_default_version = true\n", "", "    version = \"$Latest\"\n", "")},
			Passes: model.Example{Args: lint, Files: awsPool("    version = \"$Latest\"\n", "")},
		},
		Check: eachSink(func(in *Input, sink *flow.Node, out *model.Sink) {
			if in.Module.Variable(contract.BootstrapData) == nil {
				return
			}
			lost, open := in.lacks(sink, contract.BootstrapData)
			switch {
			case lost != nil && lost.Stuck == "" && inService(sink):
				// The service joins nodes that are given no payload.
			case lost != nil:
				out.Report(cure(staleFinding(sink, lost), in.staleAdvice(sink, lost), nil))
			case open:
				in.skipSink(sink, contract.BootstrapData, out)
			}
		}),
	}
}

func staleFinding(sink *flow.Node, d *lacking) model.Finding {
	at, why := d.At.Range, d.Stuck
	if why == "" {
		at, why = sink.Resource().Block.DefRange(), "nothing that "+sink.Address()+" launches contains var."+contract.BootstrapData
	}
	path := append(slices.Clone(d.Path), flow.Step{Text: "new instances start with an old payload", Range: at, Kind: flow.Effect})
	if at == (hcl.Range{}) {
		at = sink.Resource().Block.DefRange()
	}
	return proved(at, sink.Address(), path, "new instances of %s do not get the current bootstrap payload%s: %s", sink.Address(), d.inFormat(), why)
}

// staleAdvice goes by the place at which the old payload stays.
func (in *Input) staleAdvice(sink *flow.Node, d *lacking) string {
	for _, n := range in.resources() {
		if ignored := n.Resource().Lifecycle.IgnoreAttribute; ignored != nil && ignored.NameRange == d.At.Range {
			return "take what carries the payload out of ignore_changes of " + n.Address()
		}
		for _, argument := range lists.Filter(n.Arguments(), n.WriteOnly) {
			if n.RangeOf(argument) == d.At.Range {
				return "derive the version of " + argument + " from the payload: parseint(substr(sha256(var.bootstrap_data), 0, 8), 16)"
			}
		}
	}

	for _, l := range sink.Row().Launches {
		if d.Stuck != "" && len(l.Latest) > 0 && len(lists.Concat(l.Arguments, sink.Settings)) > 0 {
			return "set " + l.Version + " = " + strconv.Quote(l.Latest[0])
		}
	}
	return "pass var.bootstrap_data in " + userDataArgument(sink) + d.inFormat()
}

// userDataArgument names the usual place of the user data of a sink.
func userDataArgument(sink *flow.Node) string {
	launches, _ := sink.Launches()
	for _, n := range append([]*flow.Node{sink}, launches...) {
		if payloads := n.Row().Payloads; len(payloads) > 0 {
			return payloads[0].Argument + " of " + n.Address()
		}
	}
	return "the user data"
}
