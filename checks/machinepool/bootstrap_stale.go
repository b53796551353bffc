package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
				out.Report(staleFinding(sink, lost))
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
	f := proved(at, sink.Address(), path, "new instances of %s do not get the current bootstrap payload%s: %s", sink.Address(), d.inFormat(), why)
	return cure(f, "write the payload to the launch configuration, and make the group use its latest version", nil)
}
