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
			Fails: model.Example{Args: lintArgs, Files: googlePool(
				"      \"user-data\"          = local.user_data\n      \"user-data-encoding\" = \"base64\"\n", "      \"user-data\" = base64decode(var.bootstrap_data)\n")},
			Passes: model.Example{Args: lintArgs, Files: googlePool()},
		},
		Check: eachPoolResource(checkGzip),
	}
}

func checkGzip(in *Input, pool *flow.Node, out *model.Sink) {
	const advice = "use an argument that takes base64, or reject payloads that begin with H4sI"

	// First look for base64decode on the payload's way to the user data, which covers all branches.
	// Then evaluate the module with a gzipped sample payload.
	view := in.dataFlow().Of(contract.BootstrapData)
	steps := view.Delivers(view.Node(pool.Address()), contract.BootstrapData).Path
	decoding := slices.IndexFunc(steps, func(s flow.Step) bool { return s.Kind == flow.Decoded })
	if decoding >= 0 && !in.mayGuardGzip() {
		f := newFindingWithProof(steps[decoding].Range, pool.Address(), steps, "base64decode fails on a compressed payload, and nothing guards against one")
		out.Report(withAdvice(f, advice))
		return
	}

	scenarios := in.scenarios()
	for _, s := range scenariosWithTopic(scenarios.all, gzipPayloadTopic) {
		for _, fault := range scenarios.failuresForbiddenByContract(s) {
			if !s.DependsOn(fault, contract.BootstrapData) {
				continue
			}
			f := s.failureFinding(fault)
			f.Subject = pool.Address()
			out.Report(withAdvice(f, advice))
			return
		}
	}
}

func (in *Input) mayGuardGzip() bool {
	return in.hasStringContaining("H4sI") || in.guardsCallOf("base64decode")
}
