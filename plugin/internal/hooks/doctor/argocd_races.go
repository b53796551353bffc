package doctor

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkRaces finds the two ways in which Argo CD applies a commit that the Job has not passed.
func (a *argoGate) checkRaces(context.Context) error {
	if !a.runsIn("Sync") || a.syncedWithoutBarrier() {
		a.problem("the hook does not run again behind a barrier Job, so Argo CD can take the result of the previous sync and apply an unchecked commit",
			a.regenerate()+", and sync the Application with both Jobs of hook/job.yaml")
	}

	if a.app == nil {
		return errors.New("the Application was not read; make sure that it has no selfHeal")
	}
	if inspect.SelfHeals(a.app) {
		a.problem("it has selfHeal, so Argo CD can take a new commit for drift and apply it without any hook",
			"set spec.syncPolicy.automated.selfHeal to false")
	}
	return nil
}

// runsIn reports whether the Job is a hook of a phase.
func (a *argoGate) runsIn(phase string) bool {
	for listed := range strings.SplitSeq(a.Job.Annotations["argocd.argoproj.io/hook"], ",") {
		if strings.TrimSpace(listed) == phase {
			return true
		}
	}
	return false
}

// syncedWithoutBarrier goes by the last sync, because a barrier is deleted when that ends.
func (a *argoGate) syncedWithoutBarrier() bool {
	if a.app == nil || a.app.Get("status", "operationState", "phase").Text() != "Succeeded" {
		return false
	}

	jobs := a.jobsOfLastSync()
	return slices.Contains(jobs, a.Job.Name) && !slices.ContainsFunc(jobs, install.IsBarrier)
}

func (a *argoGate) jobsOfLastSync() []string {
	var names []string
	for _, resource := range a.app.Get("status", "operationState", "syncResult", "resources").Items() {
		if resource.Get("kind").Text() == "Job" {
			names = append(names, resource.Get("name").Text())
		}
	}
	return names
}
