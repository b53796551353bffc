package delivery

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// waitingPoolExample scales a pool from four machines to six, while its merged rollout waits for 2 March.
func waitingPoolExample(flags string) model.Example {
	base := examplePool("prod-md-0", "prod") + waitingApproval(runningPoolDigest)
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml --require-approval " + flags,
		Files: "-- new.yaml --\n" + strings.Replace(base, "replicas: 4", "replicas: 6", 1) + "-- base.yaml --\n" + base,
	}
}

var waitsForWindow = model.Meta{
	ID: "rollout/waits-for-window", Severity: model.Warning,
	Title:  "The change must wait for the time window of a merged change",
	Why:    "A preflight Job blocks a whole Kustomization or Application until the time window of a merged approval opens. Every later change of the same sync waits too, even an urgent scale-up of another cluster.",
	Fix:    "If the change can wait, merge it. Otherwise, move the window by editing notBefore in the approval file, or revert the waiting change.",
	Source: "our own: Flux and Argo CD apply all waiting commits at once",
	Fails:  waitingPoolExample("--now 2030-03-01T00:00:00Z"),
	Passes: waitingPoolExample("--now 2030-03-03T00:00:00Z"),
}

// WaitsForWindow reports the merged approval whose window keeps the change from being applied.
func WaitsForWindow(merged approval.Entry) model.Finding {
	f := waitsForWindow.Finding("a preflight Job will block this change until " + merged.NotBefore.UTC().Format(time.RFC3339) +
		", because a merged change of " + merged.Subject + " in the same sync waits for its time window")
	f.Subject, f.Position = merged.Subject, merged.Position
	return *f
}
