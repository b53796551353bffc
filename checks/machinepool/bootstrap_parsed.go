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
			Title: "The payload is read or edited",
			Why: "The payload is opaque: its format depends on the bootstrap provider and its settings, and may be compressed. A module that " +
				"parses or edits it breaks with another provider or release.",
			Fix:    "Pass the payload unchanged, and add the module's own content separately, for example as a second MIME part.",
			Source: "CAPTF MachinePool role, node_labels (input)",
			Fails: model.Example{Args: lintArgs, Files: awsPool(
				"= local.user_data", `= base64encode(yamlencode(merge(yamldecode(base64decode(var.bootstrap_data)), { labels = local.labels })))`)},
		},
		Check: func(in *Input, out *model.Sink) {
			view := in.dataFlow().Of(contract.BootstrapData)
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
				f := newFindingWithProof(at, n.Address(), path, "the payload is parsed or edited before it reaches %s, but it is opaque", n.Address())
				out.Report(withAdvice(f, "pass the payload unchanged"))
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
