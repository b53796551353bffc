package manifest

import (
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func providerIDRule() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/provider-id", Severity: model.Error,
			Title: "Invalid provider IDs",
			Why: "A provider ID has 1 to 512 characters, and the list of them at most 10000 entries; the API rejects anything else, so the pool's " +
				"instances would never reach Cluster API.",
			Fix:    "Correct the module's outputs; leave providerID out when there is no group.",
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
		out.Report(g.newFinding(list, "providerIDList has %d entries, at most %d are accepted", n, maxProviderIDs))
		return
	}
	for _, id := range append([]model.Value{g.spec.Get("providerID")}, list.Items()...) {
		if !id.Exists() {
			continue
		}
		if n := utf8.RuneCountInString(id.Text()); n < 1 || n > maxProviderIDLength {
			out.Report(g.newFinding(id, "%s has %d characters, but must have 1 to %d", id.Path(), n, maxProviderIDLength))
			return
		}
	}
}

const providerIDExample = groupExample + `  providerID: ""
`
