package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// matchingApplications returns the live Applications that match the name or pattern of --application.
// If none does, it returns those of the ApplicationSet with that name.
func matchingApplications(ctx context.Context, cluster *inspect.Cluster, target model.Reference) ([]*model.Object, error) {
	apps, err := cluster.ArgoObjects(ctx, manifest.Application)
	if err != nil {
		return nil, fmt.Errorf("list the Applications: %w", err)
	}
	apps = lists.Filter(apps, func(app *model.Object) bool { return target.Namespace == "" || app.Namespace == target.Namespace })

	members := lists.Filter(apps, func(app *model.Object) bool { return inspect.MatchesPattern(target.Name, app.Name) })
	if len(members) == 0 {
		members = lists.Filter(apps, func(app *model.Object) bool { return inspect.ApplicationSetOf(app) == target.Name })
	}
	slices.SortFunc(members, func(a, b *model.Object) int { return strings.Compare(nameOf(a.Reference()), nameOf(b.Reference())) })
	return members, nil
}

// expandSharedJobs replaces each Job that several Applications share with one Job for each of apps.
func expandSharedJobs(manifests []batchv1.Job, apps []*model.Object) []batchv1.Job {
	var jobs []batchv1.Job
	for _, job := range manifests {
		if !install.IsShared(job) {
			jobs = append(jobs, job)
			continue
		}
		for _, app := range apps {
			jobs = append(jobs, install.JobFor(job, app.Name))
		}
	}
	return jobs
}

// initAdviceForObject says how to install a preflight. For a generated Application it names the
// whole ApplicationSet, which would undo an edit of one Application.
func initAdviceForObject(object *model.Object) string {
	ref := object.Reference()
	if set := inspect.ApplicationSetOf(object); set != "" && ref.GroupKind == manifest.Application {
		ref.Name = set
	}
	return initAdviceFor(ref)
}

func (a *argoChecker) addHookAdvice() string {
	if set := inspect.ApplicationSetOf(a.app); set != "" {
		return "add the source that preflight init prints to the template of ApplicationSet " + set + ", and sync the Application"
	}
	return "add the source that preflight init prints to the Application's spec.sources, and sync the Application"
}

// checkRemoval warns if removing a generated Application from its ApplicationSet would delete its
// clusters, because no hook runs on deletion.
func (a *argoChecker) checkRemoval(ctx context.Context) error {
	deletesResources := func(finalizer model.Value) bool {
		return strings.HasPrefix(finalizer.Text(), wellknown.ArgoResourcesFinalizer)
	}
	if !slices.ContainsFunc(a.app.Get("metadata", "finalizers").Items(), deletesResources) {
		return nil
	}

	ref := model.Reference{GroupKind: manifest.ApplicationSet, Namespace: a.app.Namespace, Name: inspect.ApplicationSetOf(a.app)}
	set, err := a.cluster.Read(ctx, ref)
	if err != nil || set == nil {
		set = &model.Object{} // The warning below applies without the set too.
	}

	message := "removing this Application from " + describe(ref) + " deletes the Application's clusters, with their pools, without a preflight"
	if policy := set.Get("spec", "syncPolicy", "applicationsSync").Text(); policy == "create-only" || policy == "create-update" {
		message += ", unless the ApplicationSet controller is configured to honour the ApplicationSet's applicationsSync policy"
	}
	fix := "set spec.syncPolicy.preserveResourcesOnDeletion: true in the ApplicationSet"
	if slices.ContainsFunc(set.Get("spec", "template", "metadata", "finalizers").Items(), deletesResources) {
		fix += ", and remove the finalizer " + wellknown.ArgoResourcesFinalizer + " from its template"
	}
	a.addWarning(message, fix)
	return nil //nolint:nilerr // the warning does not depend on the set
}
