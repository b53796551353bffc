package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolBootstrapParsed() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-parsed", Severity: model.Warning,
			Title: "The module parses or edits the bootstrap data",
			Why: "The module contract of the Cluster API Terraform provider (CAPTF) says that a module must not parse or edit var.bootstrap_data, " +
				"the configuration with which an instance joins the cluster. The format of this data depends on the bootstrap provider and its " +
				"settings, and the data may be compressed. A module that parses or edits the data can break with another bootstrap provider, or " +
				"with a new release of the same one.",
			Fix: "Pass var.bootstrap_data to the instances unchanged. Add your own configuration separately, for example as a second part of a " +
				"multipart MIME message. " +
				"You may split the base64 text into lines, for example with `join(\"\\n\", regexall(\".{1,76}\", var.bootstrap_data))`.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"= local.user_data", `= base64encode(yamlencode(merge(yamldecode(base64decode(var.bootstrap_data)), { labels = local.labels })))`)},
		},
		Check: func(in *Input, out *model.Sink) {
			view := in.flowOf(contract.BootstrapData)
			for _, n := range view.Nodes() {
				t, edited := editedPayload(n)
				if !edited {
					continue
				}
				path := t.Steps()
				at := lastArgumentRange(path)
				if i := slices.IndexFunc(path, func(s flow.Step) bool { return s.Kind == flow.Parsed }); i >= 0 {
					at = path[i].Range
				}
				f := newFindingWithProof(at, n.Address(), path,
					"the module parses or edits var.bootstrap_data before passing it to %s. That can break with another bootstrap provider or release, "+
						"because the format of the data is not fixed", n.Address())
				out.Report(withAdvice(f, "pass var.bootstrap_data unchanged, and put your own configuration into a separate part of a multipart MIME message"))
				return
			}
		},
	}
}

// editedPayload returns the taint of the first argument of n that gets a parsed or edited bootstrap
// payload. It skips arguments that only detect a change, such as a digest or a trigger.
func editedPayload(n *flow.Node) (t flow.Taint, edited bool) {
	if !n.Managed() {
		return t, false
	}
	for _, name := range n.Arguments() {
		if slices.ContainsFunc(changeDetectorWords, func(m string) bool { return strings.Contains(name, m) }) {
			continue
		}
		if t = n.Written(name); t.Forms()&flow.Edited != 0 {
			return t, true
		}
	}
	return t, false
}

var changeDetectorWords = []string{"version", "hash", "etag", "md5", "sha256", "checksum", "trigger", "keepers"}
