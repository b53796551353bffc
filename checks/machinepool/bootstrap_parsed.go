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
			Fails: model.Example{Args: lint, Files: awsPool(
				"= local.user_data", `= base64encode(yamlencode(merge(yamldecode(base64decode(var.bootstrap_data)), { labels = local.labels })))`)},
		},
		Check: func(in *Input, out *model.Sink) {
			view := in.flows().Of(contract.BootstrapData)
			for _, n := range view.Nodes() {
				t, edited := editedPayload(n)
				if !edited {
					continue
				}
				path := t.Steps()
				at := lastPlace(path)
				if i := slices.IndexFunc(path, func(s flow.Step) bool { return s.Kind == flow.Parsed }); i >= 0 {
					at = path[i].Range
				}
				f := proved(at, n.Address(), path, "the payload is parsed or edited before it reaches %s, but it is opaque", n.Address())
				out.Report(cure(f, "pass the payload unchanged", nil))
				return
			}
		},
	}
}

// editedPayload is the argument of a resource that gets an edited payload. What
// only tells one payload from the next (a version, a digest, a trigger) may be
// made from it in any way.
func editedPayload(n *flow.Node) (t flow.Taint, edited bool) {
	if !n.Managed() {
		return t, false
	}
	for _, name := range n.Arguments() {
		if slices.ContainsFunc(markers, func(m string) bool { return strings.Contains(name, m) }) {
			continue
		}
		if t = n.Written(name); t.Forms()&flow.Edited != 0 {
			return t, true
		}
	}
	return t, false
}

// markers are parts of the names of arguments that hold no payload.
var markers = []string{"version", "hash", "etag", "md5", "sha256", "checksum", "trigger", "keepers"}
