package manifest

import (
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func providerIDRule() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/provider-id", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByAdmission,
			Title: "A TerraformMachinePool has an empty or overlong provider ID, or too many provider IDs",
			Why: "The Cluster API Terraform provider (CAPTF) copies the provider IDs from the outputs of the pool's Terraform module to " +
				"spec.providerID and spec.providerIDList. The API server accepts only IDs of 1 to 512 characters, and at most 10000 entries in " +
				"the list. If it rejects the values, Cluster API never learns about the pool's instances.",
			Fix: "Remove the invalid IDs from the manifest, and let the provider set them. If the values come from " +
				"the Terraform module, correct its outputs too: without a scaling group, provider_id must be null instead of an empty string.",
			Source: "CAPTF MachinePool role, provider_id and provider_id_list (output)",
			Fails:  createExample("pool.yaml", providerIDExample),
			Passes: createExample("pool.yaml", providerIDExample, `providerID: ""`, `providerIDList:
  - aws:///zone-a/i-1`),
		},
		Check: eachGroup(checkProviderID),
	}
}

const (
	maxProviderIDs      = 10000
	maxProviderIDLength = 512
)

func checkProviderID(g *scalingGroup, out *model.Sink) {
	list := g.spec.Get("providerIDList")
	if n := len(list.Items()); n > maxProviderIDs {
		out.Report(g.newFinding(list, "providerIDList has %d entries, but the API server accepts at most %d", n, maxProviderIDs))
		return
	}
	for _, id := range append([]model.Value{g.spec.Get("providerID")}, list.Items()...) {
		if !id.Exists() {
			continue
		}
		if n := utf8.RuneCountInString(id.Text()); n < 1 || n > maxProviderIDLength {
			out.Report(g.newFinding(id, "%s has %d characters, but the API server accepts only provider IDs of 1 to %d characters", id.Path(), n, maxProviderIDLength))
			return
		}
	}
}

const providerIDExample = groupExample + `  providerID: ""
`
