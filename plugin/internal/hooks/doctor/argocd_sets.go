package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// resourcesFinalizer makes Argo CD delete an Application's objects with it. A propagation policy may follow.
const resourcesFinalizer = "resources-finalizer.argocd.argoproj.io"

// membersOf returns the live Applications that --application names: the one of that name,
// else those of the set of that name, or those that match the pattern.
func membersOf(ctx context.Context, cluster *inspect.Cluster, target model.Reference) ([]*model.Object, error) {
	apps, err := cluster.ArgoObjects(ctx, manifest.Application)
	if err != nil {
		return nil, fmt.Errorf("list the Applications: %w", err)
	}
	apps = lists.Filter(apps, func(app *model.Object) bool { return target.Namespace == "" || app.Namespace == target.Namespace })

	members := lists.Filter(apps, func(app *model.Object) bool { return inspect.MatchesPattern(target.Name, app.Name) })
	if len(members) == 0 {
		members = lists.Filter(apps, func(app *model.Object) bool { return inspect.SetOf(app) == target.Name })
	}
	slices.SortFunc(members, func(a, b *model.Object) int { return strings.Compare(nameOf(a.Reference()), nameOf(b.Reference())) })
	return members, nil
}

// jobsFor replaces the manifests of a shared hook with the Jobs of each Application.
func jobsFor(manifests []batchv1.Job, members []*model.Object) []batchv1.Job {
	var jobs []batchv1.Job
	for _, job := range manifests {
		if !install.IsShared(job) {
			jobs = append(jobs, job)
			continue
		}
		for _, app := range members {
			jobs = append(jobs, install.JobFor(job, app.Name))
		}
	}
	return jobs
}

// initCommandFor gates the whole set of a generated Application, as the set would undo an edit of one.
func initCommandFor(unit *model.Object) string {
	ref := unit.Reference()
	if set := inspect.SetOf(unit); set != "" && ref.GroupKind == manifest.Application {
		ref.Name = set
	}
	return initCommand(ref)
}

// addHook says how the Application gets the hook.
func (a *argoGate) addHook() string {
	if set := inspect.SetOf(a.app); set != "" {
		return "add the source that preflight init prints to the template of ApplicationSet " + set + ", and sync the Application"
	}
	return "add hook/job.yaml to its manifests or sources, and sync it"
}

// checkRemoval finds out whether the objects of a generated Application go with its element.
func (a *argoGate) checkRemoval(ctx context.Context) error {
	deletes := func(finalizer model.Value) bool { return strings.HasPrefix(finalizer.Text(), resourcesFinalizer) }
	if !slices.ContainsFunc(a.app.Get("metadata", "finalizers").Items(), deletes) {
		return nil
	}

	ref := model.Reference{GroupKind: manifest.ApplicationSet, Namespace: a.app.Namespace, Name: inspect.SetOf(a.app)}
	set, err := a.Read(ctx, ref)
	if err != nil || set == nil {
		set = &model.Object{} // the advice below holds without it
	}

	message := "removing its element from " + describe(ref) + " deletes its clusters and pools without a preflight"
	if policy := set.Get("spec", "syncPolicy", "applicationsSync").Text(); policy == "create-only" || policy == "create-update" {
		message += ", unless the controller lets the set choose applicationsSync"
	}
	fix := "set spec.syncPolicy.preserveResourcesOnDeletion: true in the set"
	if slices.ContainsFunc(set.Get("spec", "template", "metadata", "finalizers").Items(), deletes) {
		fix += ", and take " + resourcesFinalizer + " out of its template"
	}
	a.warn(message, fix)
	return nil //nolint:nilerr // the warning does not depend on the set
}
