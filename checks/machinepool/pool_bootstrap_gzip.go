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
			Title: "The module fails if the bootstrap data is compressed with gzip",
			Why: "Some bootstrap providers compress the bootstrap data, for example RKE2 with gzipUserData. The Cluster API Terraform provider " +
				"(CAPTF) passes that data to the module in var.bootstrap_data, encoded as base64. Terraform's base64decode function supports only " +
				"text, so decoding compressed data makes the apply fail partway through, with an unclear error.",
			Fix: "Pass var.bootstrap_data unchanged to an argument that accepts base64. If the resource has no such argument, add a precondition " +
				"that rejects compressed data. In base64, gzipped data begins with H4sI.",
			Source: "CAPTF MachinePool role, bootstrap_data (input)",
			Fails: model.Example{Args: lintArgs, Files: googlePool(
				"      \"user-data\"          = local.user_data\n      \"user-data-encoding\" = \"base64\"\n", "      \"user-data\" = base64decode(var.bootstrap_data)\n")},
			Passes: model.Example{Args: lintArgs, Files: googlePool()},
		},
		Check: eachPoolResource(checkGzip),
	}
}

func checkGzip(in *Input, pool *flow.Node, out *model.Sink) {
	const advice = "pass var.bootstrap_data unchanged to an argument that accepts base64, or add a precondition that rejects gzipped data, which begins with H4sI in base64"

	// First look for base64decode on the payload's way to the user data, which covers all branches.
	// Then evaluate the module with a gzipped sample payload.
	view := in.flowOf(contract.BootstrapData)
	steps := view.Delivers(view.Node(pool.Address()), contract.BootstrapData).Path
	decoding := slices.IndexFunc(steps, func(s flow.Step) bool { return s.Kind == flow.Decoded })
	if decoding >= 0 && !in.mayGuardGzip() {
		f := newFindingWithProof(steps[decoding].Range, pool.Address(), steps,
			"base64decode() makes the apply fail if the bootstrap data is gzipped, and the module does not check for gzipped data")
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
