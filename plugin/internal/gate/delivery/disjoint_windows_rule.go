package delivery

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// twoWindowsExample deletes two pools. The window of the first closes on 3 March.
func twoWindowsExample(secondOpens string) model.Example {
	approvals := model.ExampleObject("v1", "ConfigMap", "approval-default-prod", `  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: MachineDeployment/default/prod-md-1
      reason: retired
      until: 2030-03-03T00:00:00Z
      digest: 049748d401eb5c03fcd62a8f6eff51fe
    - subject: MachineDeployment/default/prod-md-2
      reason: retired
      notBefore: `+secondOpens+`
      digest: 9543935cfc9b40e758bf20472ee75d9e
`)
	return model.Example{
		Args: "check -f new.yaml --base base.yaml --prune --require-approval --now 2030-03-02T00:00:00Z",
		Files: "-- new.yaml --\n" + examplePool("prod-md-0", "prod") + "---\n" + approvals +
			"-- base.yaml --\n" + examplePool("prod-md-0", "prod") + "---\n" + examplePool("prod-md-1", "prod") + "---\n" + examplePool("prod-md-2", "prod"),
	}
}

var disjointWindows = model.Meta{
	ID: "rollout/disjoint-windows", Severity: model.Warning,
	Title:  "The time windows of the approvals in one sync never overlap",
	Why:    "An approval can be limited to a time window. If you run the gate as a preflight Job before each Flux or Argo CD sync, the Job blocks the whole sync until the windows of all approvals are open at the same time. If one window closes before another opens, the change is never applied, and it also blocks every later commit. A merged change whose window has not opened yet belongs to the same sync.",
	Fix:    "Approve all pools for the same time window, or split the change into one pull request for each window, and merge each after the previous one has synced.",
	Source: "our own: Flux and Argo CD apply a revision as a whole",
	Fails:  twoWindowsExample("2030-03-09T00:00:00Z"),
	Passes: twoWindowsExample("2030-03-02T00:00:00Z"),
}

// DisjointWindows reports an approval that opens only after another has closed.
func DisjointWindows(earlier, later approval.Entry) model.Finding {
	f := disjointWindows.Finding(fmt.Sprintf(
		"the approval of %s ends at %s, but the approval of %s opens at %s; the windows never overlap, so a preflight Job will never let this change sync",
		earlier.Subject, earlier.Until.UTC().Format(time.RFC3339), later.Subject, later.NotBefore.UTC().Format(time.RFC3339)))
	f.Subject, f.Position = later.Subject, later.Position
	return *f
}

// DisjointFromMerged is DisjointWindows for two approvals of which at least one is merged and still waits.
func DisjointFromMerged(earlier, later approval.Entry) model.Finding {
	f := DisjointWindows(earlier, later)
	f.Message = "a merged change still waits in the same sync: " + f.Message
	f.Fix = &model.Fix{Description: "edit notBefore and until in the approval files so that the windows overlap, or merge this change after the waiting one has synced"}
	return f
}
