package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// A controller's upgrade may explain a rollout that began in this window around the upgrade's end.
const (
	windowBeforeUpgrade = 10 * time.Minute
	windowAfterUpgrade  = 30 * time.Minute
)

// explainProgress says why a Progressing pool has work: an edit, a provider's update or a controller upgrade.
func explainProgress(analysis Analysis) Diagnosis {
	running := analysis.Input.RunningWork()
	edit, unseen := analysis.Input.UnobservedEdit()
	invisibleInCounters := analysis.Tree.ProviderReplacesInstances() && analysis.Tree.Work == tree.NoWork
	diagnosis := Diagnosis{Since: workStart(analysis, running)}

	// A rollout that no controller has begun is as old as its edit, and not as old as the machines.
	counts := analysis.Tree.Counts
	hasNotBegun := unseen && len(running) == 0 && analysis.Tree.IsRollingOut() && !tree.KnownGreater(counts.Total, counts.UpToDate)
	if hasNotBegun && !edit.Since.IsZero() {
		diagnosis.Since = edit.Since
	}

	providerError, providerFails := analysis.Steps.ProviderError()
	switch {
	case len(analysis.Edits) > 0:
		diagnosis.Chain = []chain.Link{{Object: analysis.Tree.Pool.Object, Reason: SpecChanged, Message: strings.Join(analysis.Edits, "; ")}}
	case unseen:
		diagnosis.Chain = []chain.Link{edit}
		diagnosis.Since = timestamps.Earliest(diagnosis.Since, edit.Since)
	case providerFails:
		diagnosis.Chain = providerError.Chain()
		diagnosis.Since = timestamps.Earliest(diagnosis.Since, providerError.Since)
	case invisibleInCounters && len(running) > 0:
		diagnosis.Chain = running[:1]
	}

	// A new version of a controller can roll machines that nobody edited.
	noEditExplainsIt := analysis.Tree.IsRollingOut() && !analysis.HasKnownEdit
	if noEditExplainsIt && !diagnosis.Since.IsZero() {
		controller := analysis.Tree.ControllerOf(analysis.Tree.Pool.Reference())
		diagnosis.Controllers = []model.Reference{controller}
		diagnosis.Chain = append(controllerUpgrade(analysis, analysis.Tree.Controller(controller), diagnosis.Since), diagnosis.Chain...)
	}
	return diagnosis
}

// workStart returns when the pending work began: by the conditions that report it (running), or else by
// the Machines.
func workStart(analysis Analysis, running []chain.Link) time.Time {
	var start time.Time
	for _, link := range running {
		start = timestamps.Earliest(start, link.Since)
	}
	if !start.IsZero() {
		return start
	}

	for _, m := range analysis.Tree.Machines {
		switch {
		case m.Deleting:
			start = timestamps.Earliest(start, m.DeletedAt)
		case !m.HasJoined(), analysis.Tree.IsRollingOut() && m.UpToDate:
			start = timestamps.Earliest(start, m.CreatedAt)
		}
	}
	if c := analysis.Tree.ReadinessCondition(); c.False() {
		start = timestamps.Earliest(start, c.Changed)
	}
	return start
}

// controllerUpgrade returns a link if the Deployment, which may be nil, changed just before the rollout began.
func controllerUpgrade(analysis Analysis, deployment *tree.Object, began time.Time) []chain.Link {
	// lastUpdateTime of Progressing is the end of the Deployment's last rollout.
	changed := deployment.Condition("Progressing").Value.Find("lastUpdateTime").Time()
	if changed.IsZero() {
		return nil
	}
	if delay := began.Sub(changed); delay > windowAfterUpgrade || delay < -windowBeforeUpgrade {
		return nil
	}

	// A Machine that was created after the upgrade already has what the new controller wants.
	if slices.ContainsFunc(analysis.Tree.Machines, func(m *tree.Object) bool { return !m.UpToDate && m.CreatedAt.After(changed) }) {
		return nil
	}

	subject := "the controller"
	if analysis.Tree.IsNodePool() {
		subject = "the HyperShift operator"
	}
	message := subject + " was upgraded or reconfigured at " + changed.Format(time.RFC3339)
	if containers := deployment.Find("spec", "template", "spec", "containers").Items(); len(containers) > 0 {
		message += " (image " + containers[0].Find("image").Text() + ")"
	}
	message += ", just before this rollout; this is the likely cause, because no edit explains the rollout"
	return []chain.Link{{Object: deployment.Object, Reason: ControllerUpgraded, Message: chain.Sanitize(message)}}
}
