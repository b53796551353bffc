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
			Fails:  model.Example{Args: lintArgs, Files: awsPool("  update_default_version = true\n", "", "    version = \"$Latest\"\n", "")},
			Passes: model.Example{Args: lintArgs, Files: awsPool("    version = \"$Latest\"\n", "")},
		},
		Check: eachPoolResource(func(in *Input, pool *flow.Node, out *model.Sink) {
			if in.Module.Variable(contract.BootstrapData) == nil {
				return
			}
			missing, undecided := in.findMissingDelivery(pool, contract.BootstrapData)
			switch {
			case missing != nil && missing.Stuck == "" && isManagedNodePool(pool):
				// The service joins nodes that are given no payload.
			case missing != nil:
				out.Report(withAdvice(staleFinding(pool, missing), in.staleAdvice(pool, missing)))
			case undecided:
				in.noteUnknownEffect(pool, contract.BootstrapData, out)
			}
		}),
	}
}

// staleFinding reports that new instances lack the current payload. missing.Stuck says why they keep an
// old one, and is empty if they get none.
func staleFinding(pool *flow.Node, missing *missingDelivery) model.Finding {
	at, reason := missing.At.Range, missing.Stuck
	if reason == "" {
		at, reason = pool.Resource().Block.DefRange(), "nothing that "+pool.Address()+" launches contains var."+contract.BootstrapData
	}
	path := append(slices.Clone(missing.Path), flow.Step{Text: "new instances start with an old payload", Range: at, Kind: flow.Effect})
	if at == (hcl.Range{}) {
		at = pool.Resource().Block.DefRange()
	}
	return newFindingWithProof(at, pool.Address(), path, "new instances of %s do not get the current bootstrap payload%s: %s", pool.Address(), missing.formatSuffix(), reason)
}

func (in *Input) staleAdvice(pool *flow.Node, missing *missingDelivery) string {
	for _, n := range in.managedResources() {
		if ignored := n.Resource().Lifecycle.IgnoreAttribute; ignored != nil && ignored.NameRange == missing.At.Range {
			return "take what carries the payload out of ignore_changes of " + n.Address()
		}
		for _, argument := range lists.Filter(n.Arguments(), n.WriteOnly) {
			if n.RangeOf(argument) == missing.At.Range {
				return "derive the version of " + argument + " from the payload: parseint(substr(sha256(var.bootstrap_data), 0, 8), 16)"
			}
		}
	}

	for _, l := range pool.Row().Launches {
		if missing.Stuck != "" && len(l.Latest) > 0 && len(lists.FlatMap(l.Arguments, pool.Settings)) > 0 {
			return "set " + l.Version + " = " + strconv.Quote(l.Latest[0])
		}
	}
	return "pass var.bootstrap_data in " + userDataArgument(pool) + missing.formatSuffix()
}

// userDataArgument names the argument that usually holds the pool's user data, for advice.
func userDataArgument(pool *flow.Node) string {
	launches, _ := pool.Launches()
	for _, n := range append([]*flow.Node{pool}, launches...) {
		if payloads := n.Row().Payloads; len(payloads) > 0 {
			return payloads[0].Argument + " of " + n.Address()
		}
	}
	return "the user data"
}
