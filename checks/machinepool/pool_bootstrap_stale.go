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
			Title: "New instances do not get the current bootstrap data",
			Why: "The bootstrap data in var.bootstrap_data contains the token with which new instances join the cluster. This join token is valid " +
				"for 15 minutes, so the Cluster API Terraform provider (CAPTF) applies the module again with each renewed token. If the scaling " +
				"group still starts instances with older bootstrap data, or with none, those instances cannot join the cluster when the pool " +
				"scales out or replaces a failed instance.",
			Fix: "Write var.bootstrap_data to the launch template on every apply, and do not list the user data in ignore_changes. Make the " +
				"scaling group use the newest version of the template. On AWS, either set launch_template.version = \"$Latest\" on the group, or " +
				"let the group use the template's default version and set update_default_version = true on the launch template. " +
				"Terraform sends a write-only argument, such as value_wo, only when its version argument changes. If you store the data that " +
				"way, set `value_wo_version = parseint(substr(sha256(var.bootstrap_data), 0, 8), 16)`.",
			Source: "CAPTF MachinePool role, Bootstrap rotation",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("  update_default_version = true\n", "", "    version = \"$Latest\"\n", "")},
			Passes: model.Example{Args: lintArgs, Files: awsPool("    version = \"$Latest\"\n", "")},
		},
		Check: eachPoolResource(checkBootstrapStale),
	}
}

func checkBootstrapStale(in *Input, pool *flow.Node, out *model.Sink) {
	if in.Module.Variable(contract.BootstrapData) == nil {
		return
	}
	delivery := in.checkDelivery(pool, contract.BootstrapData)
	if delivery.state == inputAbsent && isManagedNodePool(pool) {
		return // A service such as EKS joins its nodes without bootstrap data.
	}
	switch delivery.state {
	case inputDelivered:
		return
	case deliveryUnknown:
		in.noteUnknownEffect(pool, contract.BootstrapData, out)
	case inputStale, inputAbsent:
		out.Report(withAdvice(staleFinding(pool, delivery), in.staleAdvice(pool, contract.BootstrapData, delivery)))
	}
}

func staleFinding(pool *flow.Node, delivery deliveryResult) model.Finding {
	at, reason := delivery.causeAt, delivery.whyStale
	if delivery.state == inputAbsent {
		at, reason = pool.Resource().Block.DefRange(), "var."+contract.BootstrapData+" does not reach their user data"
	}
	path := append(slices.Clone(delivery.references), flow.Step{Text: "new instances lack the current bootstrap data", Range: at, Kind: flow.Effect})
	if at == (hcl.Range{}) {
		at = pool.Resource().Block.DefRange()
	}
	return newFindingWithProof(at, pool.Address(), path,
		"new instances of %s do not get the current bootstrap data%s, because %s. Without a current join token, "+
			"an instance cannot join the cluster", pool.Address(), delivery.formatSuffix(), reason)
}

// staleAdvice recognizes an ignore_changes list or a write-only argument by the position of the cause.
// Other stale data is put down to an old version of the launch template.
func (in *Input) staleAdvice(pool *flow.Node, input string, delivery deliveryResult) string {
	what, asText := "the bootstrap data", "var.bootstrap_data"
	if input == contract.NodeLabels {
		what, asText = "the labels", "jsonencode(var.node_labels)"
	}

	for _, n := range in.managedResources() {
		if ignored := n.Resource().Lifecycle.IgnoreAttribute; ignored != nil && ignored.NameRange == delivery.causeAt {
			return "take the argument that passes on " + what + " out of ignore_changes of " + n.Address()
		}
		for _, argument := range lists.Filter(n.Arguments(), n.WriteOnly) {
			if n.RangeOf(argument) == delivery.causeAt {
				return "make the version argument of " + argument + " change with " + what + ", by setting it to parseint(substr(sha256(" + asText + "), 0, 8), 16)"
			}
		}
	}

	for _, templateRef := range typeFacts(pool).Launches {
		latestAliases := templateRef.Latest // "$Latest" on AWS
		if delivery.state != inputStale || len(latestAliases) == 0 {
			continue
		}
		if len(lists.FlatMap(templateRef.Arguments, pool.Settings)) > 0 { // The pool uses the template.
			return "set " + templateRef.Version + " = " + strconv.Quote(latestAliases[0])
		}
	}
	return "pass var." + input + " in " + userDataArgument(pool) + delivery.formatSuffix()
}

// userDataArgument names the argument that usually holds the pool's user data, for advice. It names
// the argument's base64 variant instead if the module sets that.
func userDataArgument(pool *flow.Node) string {
	templates, _ := launchTemplatesOf(pool)
	for _, n := range append([]*flow.Node{pool}, templates...) {
		payloads := typeFacts(n).Payloads
		if len(payloads) == 0 {
			continue
		}

		usual := payloads[0].Argument
		encoded := usual + "_base64"
		if isUserDataArgument(n, encoded) && len(n.Settings(encoded)) > 0 {
			return encoded + " of " + n.Address()
		}
		return usual + " of " + n.Address()
	}
	return "the user data"
}
