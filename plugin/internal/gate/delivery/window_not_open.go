package delivery

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// WindowNotOpenID is the rule by which CI holds a change back if no preflight would.
const WindowNotOpenID = "rollout/window-not-open"

// deletionWithWindowExample deletes a pool, with an approval whose window opens on 2 March.
func deletionWithWindowExample(now string) model.Example {
	approvals := model.ExampleObject("v1", "ConfigMap", "approval-default-prod", `  labels:
    rollout-pin.dev/approval: v1
data:
  approvals: |
    - subject: MachineDeployment/default/prod-md-2
      reason: retired
      notBefore: 2030-03-02T00:00:00Z
      digest: 9543935cfc9b40e758bf20472ee75d9e
`)
	return model.Example{
		Args: "check -f new.yaml --base base.yaml --prune --require-approval --now " + now,
		Files: "-- new.yaml --\n" + examplePool("prod-md-0", "prod") + "---\n" + approvals +
			"-- base.yaml --\n" + examplePool("prod-md-0", "prod") + "---\n" + examplePool("prod-md-2", "prod"),
	}
}

var windowNotOpen = model.Meta{
	ID: WindowNotOpenID, Severity: model.Error, Assumes: model.AssumesNothing,
	Title: "The approval's window has not opened, and no preflight enforces it",
	Why: "Flux and Argo CD apply a change as soon as it is merged. Only a preflight Job can delay that until a maintenance window opens. " +
		"If the repository has no preflight for the Kustomization or Application that applies the change, the merge itself must wait. " +
		"A Job with --report-only does not count. Nor does one that a Flux Kustomization lacks in dependsOn, but the finding is only a warning if the same change adds that Job.",
	Fix: "Run the check again when the window opens, and merge then. To merge earlier, install a preflight. " +
		"If your preflight is installed from another repository, suppress this rule in the setting ignore.",
	Source: "our own: Flux and Argo CD do not read approvals",
	Fails:  deletionWithWindowExample("2030-03-01T00:00:00Z"),
	Passes: deletionWithWindowExample("2030-03-02T00:00:00Z"),
}

// WindowWithoutPreflight reports approved changes that would be applied before their windows open. sync is the
// Kustomization or Application that applies them, or nil if the input does not show one.
func WindowWithoutPreflight(waits []approval.Wait, sync *model.Object) model.Finding {
	lack := "the input shows no preflight that would hold the change back"
	entry := suppress.Ignore{Rule: WindowNotOpenID, Reason: "its preflight is in another repository"}
	if sync != nil {
		lack = "the repository has no preflight that holds back " + sync.Kind + " " + sync.Name
		entry.Object.Kind, entry.Object.Namespace, entry.Object.Name = sync.Kind, sync.Namespace, sync.Name
	}
	f := windowFinding(waits, sync, lack+appliesAtOnce)

	remedies := []model.Remedy{
		{Text: "run the job again when the window opens"},
		{Text: "install a preflight with `kubectl rollout-pin preflight init`"},
	}
	if entry.HasPlainNames() {
		remedies = append(remedies, model.Remedy{Kind: model.RemedyCaveat, Text: "if one is installed from another repository, add `" + entry.Inline() +
			"` to the setting ignore in a pull request of its own (from then on, CI lets such changes merge before their windows)"})
	}
	f.Fix = model.NewFix(remedies...)
	return f
}

// WindowWithoutDependency reports a Flux Kustomization that does not wait for the preflight which the repository has
// for it. runner is the Kustomization that applies the Job.
func WindowWithoutDependency(waits []approval.Wait, sync *model.Object, runner string) model.Finding {
	f := windowFinding(waits, sync, "Kustomization "+sync.Name+" does not wait for its preflight"+appliesAtOnce)
	f.Fix = model.NewFix(
		model.Remedy{Text: "finish installing the preflight by adding `{name: " + runner + "}` to spec.dependsOn, and merge that first"},
		model.Remedy{Text: "run the job again when the window opens"},
	)
	return f
}

// WindowWithNewDependency reports a Flux Kustomization that waits for its preflight only after the change.
func WindowWithNewDependency(waits []approval.Wait, sync *model.Object) model.Finding {
	f := windowFinding(waits, sync, "Flux may sync Kustomization "+sync.Name+" before that gets its new dependsOn, so a merge may apply the change at once")
	f.Fix = model.NewFix(
		model.Remedy{Text: "merge the edit of spec.dependsOn first, in a pull request of its own"},
		model.Remedy{Text: "run the job again when the window opens"},
	)
	return f
}

const appliesAtOnce = ", so a merge would apply the change at once"

func windowFinding(waits []approval.Wait, sync *model.Object, problem string) model.Finding {
	const maxNames = 3
	last := slices.MaxFunc(waits, func(a, b approval.Wait) int { return a.Opens.Compare(b.Opens) })
	opens := last.Opens.UTC().Format(time.RFC3339)
	names := lists.SortedUnique(lists.FilterMap(waits, func(w approval.Wait) (string, bool) {
		return approval.PrintedSubject(w.Subject.ID), w.Opens.Equal(last.Opens)
	}))

	f := windowNotOpen.Finding("the window of " + lists.JoinAtMost(names, maxNames) + " opens at " + opens + ", but " + problem)
	f.Position, f.About = last.StoredAt, opens+" "+strings.Join(names, " ")
	if sync != nil {
		f.Object = sync.Ref()
	}
	return *f
}
