package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

const (
	argoAnnotationPrefix = "argocd.argoproj.io/"
	staleResultRisk      = ", so Argo CD can mistake the Job's result from the previous sync for the current result, and apply an unchecked commit"
)

// checkRaces checks that Argo CD cannot mistake the preflight Job's result from the previous sync for the
// current one. Argo CD reads a hook's result from its cache, which may still hold the old, successful Job
// of the same name. So the generated hook makes each sync run these steps, each after the one before:
//
//	PreSync  the preflight Job  Argo CD may see the old result.
//	PreSync  two barrier Jobs   They start no pod. Once Argo CD has seen both complete, its cache is current.
//	Sync     the preflight Job  This result can be trusted.
//	Sync     clusters and pools
func (a *argoChecker) checkRaces(context.Context) error {
	if problem := a.barrierProblem(); problem != "" {
		a.addProblem(problem+staleResultRisk, a.regenerateAdvice()+", and sync the Application with all Jobs of hook/job.yaml")
	}

	if a.app == nil {
		return errors.New("the Application was not read; make sure that it syncs its pools after the Job")
	}
	if isHookOfPhase(a.preflight.Job, "Sync") {
		a.checkWaves()
	}
	return nil
}

// barrierProblem describes what is wrong with the barrier Jobs, or returns "". Barriers are deleted
// when a sync ends, so their order is read from the record of the last sync. Their annotations can be
// checked only in a file or a leftover Job.
func (a *argoChecker) barrierProblem() string {
	if !isHookOfPhase(a.preflight.Job, "Sync") || a.syncedWithoutBarriers() {
		return "the preflight Job does not run a second time after its two barrier Jobs"
	}

	previous := a.preflight.Job
	for _, barrier := range a.knownBarriers() {
		if problem := barrierAnnotationProblem(barrier, previous); problem != "" {
			return "Job " + barrier.Name + " " + problem
		}
		previous = barrier
	}
	return ""
}

// barrierAnnotationProblem describes how a barrier differs from the generated one, or returns "". With
// the generated delete policy and sync options, an old barrier in the cache fails the sync instead of
// passing for the new one.
func barrierAnnotationProblem(barrier, previous batchv1.Job) string {
	options := annotationList(barrier, "sync-options")
	switch {
	case !slices.Equal(annotationList(barrier, "hook"), []string{"PreSync"}):
		return "is not a hook of the PreSync phase alone"
	case waveOf(barrier) <= waveOf(previous):
		return "is not in a later sync wave than " + previous.Name
	case !slices.Equal(annotationList(barrier, "hook-delete-policy"), []string{"HookFailed", "HookSucceeded"}):
		return "has a delete policy other than HookSucceeded,HookFailed"
	case !slices.Contains(options, "Replace=true"):
		return "lacks the sync option Replace=true"
	case slices.Contains(options, "Force=true"):
		return "has the sync option Force=true"
	}
	return ""
}

// knownBarriers returns the barrier Jobs that were found, preferring a live Job to its manifest. A
// prefix or suffix that kustomize added to the Job's name applies to the barriers too.
func (a *argoChecker) knownBarriers() []batchv1.Job {
	prefix, suffix, found := strings.Cut(a.preflight.Job.Name, install.JobName(a.preflight.Target.Name))
	if !found {
		prefix = ""
	}

	var barriers []batchv1.Job
	for _, name := range install.BarrierNames(a.preflight.Target.Name) {
		for _, job := range a.jobs {
			named := job.Name == name || job.Name == prefix+name+suffix
			if named && job.Namespace == a.preflight.Job.Namespace {
				barriers = append(barriers, job)
				break
			}
		}
	}
	return barriers
}

// syncedWithoutBarriers reports whether the last sync ran the Job, but not as Job, barriers, Job.
func (a *argoChecker) syncedWithoutBarriers() bool {
	if a.app == nil || a.app.Get("status", "operationState", "phase").Text() != "Succeeded" {
		return false
	}

	runs := a.jobsOfLastSync()
	first := slices.IndexFunc(runs, func(run jobRun) bool { return run.name == a.preflight.Job.Name })
	if first < 0 {
		return false // checkLastSync reports this case.
	}

	// Argo CD may watch each namespace separately, so only barriers in the Job's namespace count.
	namespace := runs[first].namespace
	missingBarriers := len(install.BarrierNames(a.preflight.Target.Name))
	for _, run := range runs[first+1:] {
		switch {
		case run.namespace != namespace:
			continue
		case run.phase == "PreSync" && install.IsBarrier(run.name):
			missingBarriers--
		case run.phase == "Sync" && run.name == a.preflight.Job.Name:
			return missingBarriers > 0
		}
	}
	return true
}

// checkWaves reports the pools and templates that Argo CD applies before the Job's second run has
// ended.
func (a *argoChecker) checkWaves() {
	var early []string
	for _, resource := range a.app.Get("status", "resources").Items() {
		ref := manifest.ArgoResource(resource)
		isAuxiliary := kinds.Purpose(ref.GroupKind) != "" // such as a health check
		affectsMachines := kinds.DescribesMachines(ref.GroupKind) && !isAuxiliary
		if affectsMachines && argocd.ParseSyncWave(resource.Get("syncWave").Text()) <= waveOf(a.preflight.Job) {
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
	a.addProblem("the Application syncs "+subject+" without waiting for the Job's second run"+staleResultRisk,
		fmt.Sprintf("give clusters, pools and their templates a sync wave above %d, or give the Job a lower sync wave", waveOf(a.preflight.Job)))
}

// jobRun is a Job in the record of a sync.
type jobRun struct{ namespace, name, phase string }

// jobsOfLastSync returns the Jobs of the last sync, in the order in which they started.
func (a *argoChecker) jobsOfLastSync() []jobRun {
	var runs []jobRun
	for _, resource := range a.app.Get("status", "operationState", "syncResult", "resources").Items() {
		if resource.Get("kind").Text() == "Job" {
			runs = append(runs, jobRun{resource.Get("namespace").Text(), resource.Get("name").Text(), resource.Get("syncPhase").Text()})
		}
	}
	return runs
}

func isHookOfPhase(job batchv1.Job, phase string) bool {
	return slices.Contains(annotationList(job, "hook"), phase)
}

// annotationList returns the sorted items of one of Argo CD's annotations.
func annotationList(job batchv1.Job, name string) []string {
	var items []string
	for item := range strings.SplitSeq(job.Annotations[argoAnnotationPrefix+name], ",") {
		items = append(items, strings.TrimSpace(item))
	}
	slices.Sort(items)
	return items
}

func waveOf(job batchv1.Job) int {
	return argocd.ParseSyncWave(job.Annotations[wellknown.ArgoSyncWaveAnnotation])
}
