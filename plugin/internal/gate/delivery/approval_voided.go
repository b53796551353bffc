package delivery

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// These are the digests of the example's pool before and after it is paused.
const (
	runningPoolDigest = "b379528d4a86659bf6d7bba47e9dacae"
	pausedPoolDigest  = "8c6b7cceb53bb848c6932dde5ee28b62"
)

// waitingApproval is a document with an approval whose window opens on 2 March.
func waitingApproval(digest string) string {
	return "---\n" + model.ExampleObject("v1", "ConfigMap", "approval-default-prod", `  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: MachineDeployment/default/prod-md-0
      reason: kernel update
      notBefore: 2030-03-02T00:00:00Z
      generation: 1
      digest: `+digest+"\n")
}

// pausedPoolExample pauses a pool whose approved rollout is merged, and waits for 2 March.
func pausedPoolExample(newDigest string) model.Example {
	pool := examplePool("prod-md-0", "prod")
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml --require-approval --now 2030-03-01T00:00:00Z",
		Files: "-- new.yaml --\n" + pool + "  paused: true\n" + waitingApproval(newDigest) + "-- base.yaml --\n" + pool + waitingApproval(runningPoolDigest),
	}
}

var approvalVoided = model.Meta{
	ID: "rollout/approval-voided", Severity: model.Warning,
	Title:  "The change voids an approval that may not have been applied yet",
	Why:    "An approval stores digests of a pool's manifests, and some edits alter those digests without affecting the machines. If an approved rollout is merged but still waits for its time window, such an edit passes in CI. The preflight Job then blocks the sync, because the approval no longer matches.",
	Fix:    "Run `kubectl rollout-pin approve` for this change, and commit the result. The command updates the digests, and keeps the approval's reason and time window.",
	Source: "our own: Flux and Argo CD apply all waiting commits at once",
	Fails:  pausedPoolExample(runningPoolDigest),
	Passes: pausedPoolExample(pausedPoolDigest),
}

// ApprovalVoided reports a merged approval whose digests the change must update.
func ApprovalVoided(e approval.Entry) model.Finding {
	f := approvalVoided.Finding("the change voids the approval of " + e.Subject + ", whose time window has not ended; if the approved change is still waiting, a preflight Job will block it")
	f.Subject, f.Position = e.Subject, e.Position
	f.Fix = &model.Fix{Description: "run `kubectl rollout-pin approve` for this change and commit the result, which updates the approval and keeps its reason and window"}
	return *f
}
