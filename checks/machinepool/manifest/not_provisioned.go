package manifest

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

func notProvisioned() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/not-provisioned", Severity: model.Info,
			Title: "A TerraformMachinePool is not provisioned yet",
			Why: "The Cluster API Terraform provider (CAPTF) marks a pool as provisioned once it has applied the pool's Terraform module " +
				"successfully, and the module reports a health state other than pending. Until then, Cluster API waits for the pool's " +
				"infrastructure. Cluster API v1.14 reads this state from status.ready of the TerraformMachinePool.",
			Fix:    "Check the conditions of the TerraformMachinePool, and the log of the Job that last applied its Terraform module.",
			Source: "CAPTF MachinePool role, Provisioned rule",
			Fails:  createExample("pool.yaml", notProvisionedExample),
			Passes: createExample("pool.yaml", notProvisionedExample, "false", "true"),
		},
		Check: eachGroup(checkNotProvisioned),
	}
}

func checkNotProvisioned(g *scalingGroup, out *model.Sink) {
	provisioned := g.object.Get("status", "initialization", "provisioned")
	if poolspec.IsTrue(provisioned) || !g.hasStatus() {
		return
	}
	at := provisioned
	if !at.Present() {
		at = g.object.Get("status")
	}
	out.Report(g.newFinding(at, "the pool is not provisioned yet, because %s. Cluster API waits until the pool is provisioned", g.whyNotProvisioned()))
}

// whyNotProvisioned derives the reason from the conditions: either the health is still pending, or no
// apply of the inputs has succeeded.
func (g *scalingGroup) whyNotProvisioned() string {
	for _, c := range g.conditions() {
		if strings.Contains(strings.ToLower(c.Get("reason").Text()), "pending") {
			return "its Terraform module reports the health state pending (" + formatCondition(c) + ")"
		}
	}
	for _, c := range g.conditions() {
		if c.Get("status").Text() == "False" {
			return "its Terraform module has not been applied successfully (" + formatCondition(c) + ")"
		}
	}
	return "its Terraform module has not been applied successfully, or still reports the health state pending"
}

func formatCondition(c model.Value) string {
	text := c.Get("type").Text() + "=" + c.Get("status").Text()
	if reason := c.Get("reason").Text(); reason != "" {
		text += "/" + reason
	}
	return text
}

const notProvisionedExample = groupExample + `status:
  initialization:
    provisioned: false
  observedGeneration: 1
`
