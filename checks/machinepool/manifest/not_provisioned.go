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
			Title: "Machine pool is not provisioned yet",
			Why: "A pool counts as provisioned once an apply succeeds with a health other than pending. Cluster API waits until then; v1.14 reads " +
				"this from status.ready.",
			Fix:    "Check the object's conditions and the log of its last apply.",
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
	out.Report(g.newFinding(at, "the pool is not provisioned: %s; Cluster API v1.14 reads this from status.ready", g.whyNotProvisioned()))
}

// whyNotProvisioned derives the reason from the conditions: either the health is still pending, or no
// apply of the inputs has succeeded.
func (g *scalingGroup) whyNotProvisioned() string {
	for _, c := range g.conditions() {
		if strings.Contains(strings.ToLower(c.Get("reason").Text()), "pending") {
			return "the group's health is pending (" + formatCondition(c) + ")"
		}
	}
	for _, c := range g.conditions() {
		if c.Get("status").Text() == "False" {
			return "there is no successful apply of its inputs (" + formatCondition(c) + ")"
		}
	}
	return "there is no successful apply of its inputs (no inputs hash in its state), or its health is pending"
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
`
