package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

const (
	argoAnnotation = "argocd.argoproj.io/"
	staleResult    = ", so Argo CD can take the result of the previous sync and apply an unchecked commit"
)

// checkRaces finds the ways in which Argo CD applies a commit that the Job has not passed.
func (a *argoGate) checkRaces(context.Context) error {
	if fault := a.barrierFault(); fault != "" {
		a.problem(fault+staleResult, a.regenerate()+", and sync the Application with all Jobs of hook/job.yaml")
	}

	if a.app == nil {
		return errors.New("the Application was not read; make sure that it syncs its pools after the Job")
	}
	if runsIn(a.Job, "Sync") {
		a.checkWaves()
	}
	return nil
}

// barrierFault is "" if nothing shows a fault. Barriers are deleted when a sync ends, so the record
// of the last sync proves their order, and only a file or a leftover shows their annotations.
func (a *argoGate) barrierFault() string {
	if !runsIn(a.Job, "Sync") || a.syncedWithoutBarriers() {
		return "the hook does not run again behind two barrier Jobs"
	}

	previous := a.Job
	for _, barrier := range a.knownBarriers() {
		if fault := annotationFault(barrier, previous); fault != "" {
			return "Job " + barrier.Name + " " + fault
		}
		previous = barrier
	}
	return ""
}

func annotationFault(barrier, previous batchv1.Job) string {
	options := annotationList(barrier, "sync-options")
	switch {
	case !slices.Equal(annotationList(barrier, "hook"), []string{"PreSync"}):
		return "is not a hook of the PreSync phase alone"
	case waveOf(barrier) <= waveOf(previous):
		return "is not in a later sync wave than " + previous.Name
	case !slices.Equal(annotationList(barrier, "hook-delete-policy"), []string{"HookFailed", "HookSucceeded"}):
		return "has another delete policy than HookSucceeded,HookFailed"
	case !slices.Contains(options, "Replace=true"):
		return "lacks the sync option Replace=true"
	case slices.Contains(options, "Force=true"):
		return "has the sync option Force=true"
	}
	return ""
}

// knownBarriers prefers a live Job to its file. Kustomize adds to all names of the hook alike.
func (a *argoGate) knownBarriers() []batchv1.Job {
	prefix, suffix, found := strings.Cut(a.Job.Name, install.JobName(a.Target.Name))
	if !found {
		prefix = ""
	}

	var barriers []batchv1.Job
	for _, name := range install.BarrierNames(a.Target.Name) {
		for _, job := range a.jobs {
			named := job.Name == name || job.Name == prefix+name+suffix
			if named && job.Namespace == a.Job.Namespace {
				barriers = append(barriers, job)
				break
			}
		}
	}
	return barriers
}

// syncedWithoutBarriers reports whether the last sync ran the Job, but not before and after the barriers.
func (a *argoGate) syncedWithoutBarriers() bool {
	if a.app == nil || a.app.Get("status", "operationState", "phase").Text() != "Succeeded" {
		return false
	}

	runs := a.jobsOfLastSync()
	first := slices.IndexFunc(runs, func(run jobRun) bool { return run.name == a.Job.Name })
	if first < 0 {
		return false // checkLastSync answers for that
	}

	// Argo CD may watch each namespace separately, so a barrier elsewhere proves nothing.
	namespace := runs[first].namespace
	missing := len(install.BarrierNames(a.Target.Name))
	for _, run := range runs[first+1:] {
		switch {
		case run.namespace != namespace:
		case run.phase == "PreSync" && install.IsBarrier(run.name):
			missing--
		case run.phase == "Sync" && run.name == a.Job.Name:
			return missing > 0
		}
	}
	return true
}

// checkWaves finds what Argo CD applies before the Job's second run has ended.
func (a *argoGate) checkWaves() {
	var early []string
	for _, resource := range a.app.Get("status", "resources").Items() {
		ref := referenceOf(resource)
		shapesMachines := kinds.Describes(ref.GroupKind) && kinds.Purpose(ref.GroupKind) == ""
		if shapesMachines && parseWave(resource.Get("syncWave").Text()) <= waveOf(a.Job) {
			early = append(early, describe(ref))
		}
	}
	if len(early) == 0 {
		return
	}

	subject := early[0]
	if len(early) > 1 {
		subject += fmt.Sprintf(" and %d more", len(early)-1)
	}
	a.problem("it syncs "+subject+" without waiting for the Job's second run"+staleResult,
		fmt.Sprintf("give clusters, pools and their templates a sync wave above %d, or give the Job a lower one", waveOf(a.Job)))
}

// referenceOf reads an entry of an Application's status.resources.
func referenceOf(resource model.Value) model.Reference {
	kind := model.GroupKind{Group: resource.Get("group").Text(), Kind: resource.Get("kind").Text()}
	return model.Reference{GroupKind: kind, Namespace: resource.Get("namespace").Text(), Name: resource.Get("name").Text()}
}

// jobRun is a Job in the record of a sync.
type jobRun struct{ namespace, name, phase string }

// jobsOfLastSync are in the order in which they were started.
func (a *argoGate) jobsOfLastSync() []jobRun {
	var runs []jobRun
	for _, resource := range a.app.Get("status", "operationState", "syncResult", "resources").Items() {
		if resource.Get("kind").Text() == "Job" {
			runs = append(runs, jobRun{resource.Get("namespace").Text(), resource.Get("name").Text(), resource.Get("syncPhase").Text()})
		}
	}
	return runs
}

// runsIn reports whether a Job is a hook of a phase.
func runsIn(job batchv1.Job, phase string) bool {
	return slices.Contains(annotationList(job, "hook"), phase)
}

// annotationList returns the sorted items of one of Argo CD's annotations.
func annotationList(job batchv1.Job, name string) []string {
	var items []string
	for item := range strings.SplitSeq(job.Annotations[argoAnnotation+name], ",") {
		items = append(items, strings.TrimSpace(item))
	}
	slices.Sort(items)
	return items
}

func waveOf(job batchv1.Job) int { return parseWave(job.Annotations[argoAnnotation+"sync-wave"]) }

func parseWave(text string) int {
	wave, _ := strconv.Atoi(text) // anything else is wave 0 to Argo CD too
	return wave
}
