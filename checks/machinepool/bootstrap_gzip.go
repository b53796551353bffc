package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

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
