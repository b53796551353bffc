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

func poolBootstrapGzip() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/bootstrap-gzip", Severity: model.Info,
			Title: "A compressed payload cannot be decoded to text",
			Why: "Some bootstrap providers compress the payload (gzipUserData in RKE2). base64decode supports only text, so the apply fails partway " +
				"through with an unclear error.",
			Fix:    "Use an argument that takes base64, or reject payloads that begin with H4sI by a precondition.",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails: model.Example{Args: lint, Files: googlePool(
				"      \"user-data\"          = local.user_data\n      \"user-data-encoding\" = \"base64\"\n", "      \"user-data\" = base64decode(var.bootstrap_data)\n")},
			Passes: model.Example{Args: lint, Files: googlePool()},
		},
		Check: eachSink(checkGzip),
	}
}

func checkGzip(in *Input, sink *flow.Node, out *model.Sink) {
	const advice = "use an argument that takes base64, or reject payloads that begin with H4sI"

	// A trace also leads through the branches whose condition a trial does not know.
	view := in.flows().Of(contract.BootstrapData)
	steps := view.Delivers(view.Node(sink.Address()), contract.BootstrapData).Path
	decoding := slices.IndexFunc(steps, func(s flow.Step) bool { return s.Kind == flow.Decoded })
	if decoding >= 0 && !in.mayGuardGzip() {
		f := proved(steps[decoding].Range, sink.Address(), steps, "base64decode fails on a compressed payload, and nothing guards against one")
		out.Report(cure(f, advice, nil))
		return
	}

	t := in.trials()
	for _, s := range about(t.all, gzipPayload) {
		for _, fault := range t.faults(s) {
			if !s.DependsOn(fault, contract.BootstrapData) {
				continue
			}
			f := s.failed(fault)
			f.Subject = sink.Address()
			out.Report(cure(f, advice, nil))
			return
		}
	}
}

func (in *Input) mayGuardGzip() bool { return in.mentions("H4sI") || in.attempts("base64decode") }
