package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/argoglob"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// checkApplication checks that the syncs of the Argo CD Application run the preflight Job, and wait for
// it. It keeps the Application in a.app for the later checks. What is wrong goes into the report, and an
// error means that the check could not be made.
func (a *argoChecker) checkApplication(ctx context.Context) (err error) {
	if !isHookOfPhase(a.preflight.Job, "PreSync") {
		a.addProblem("the Job is not a PreSync hook, so a sync does not wait for it", a.regenerateAdvice())
	}

	target := a.preflight.Target
	target.Namespace = cmp.Or(target.Namespace, a.argoNamespace())
	switch a.app, err = a.cluster.Read(ctx, target); {
	case err != nil:
		return err
	case a.app == nil && a.localServer == nil:
		return errors.New("the Application is not in this cluster")
	case a.app == nil:
		a.addProblem(describe(target)+" does not exist", "create it, or "+a.regenerateAdvice("--application", "NAMESPACE/NAME"))
		return nil
	}
	if a.app.Get("spec", "sourceHydrator").Exists() {
		a.addProblem("the Application has spec.sourceHydrator, which the preflight does not support, so the Job blocks every sync", "run check in CI, and then remove the preflight's hook from this Application")
	}
	if excluded := a.excludedJobs(); len(excluded) > 0 {
		a.addProblem("Argo CD's settings exclude Jobs of the preflight, so syncs skip them: "+strings.Join(excluded, ", "),
			"change resource.selectors, resource.exclusions or resource.inclusions in argocd-cm, so that Argo CD manages these Jobs")
		return a.checkPermissions(ctx) // checkLastSync would advise adding the hook, which the Application has.
	}
	return cmp.Or(a.checkLastSync(), a.checkPermissions(ctx))
}

// excludedJobs returns the names of the hook's Jobs that Argo CD leaves out of every sync. The syncs still
// succeed, and the only sign is a condition of the Application, which has no field for the object:
//
//	type: ExcludedResourceWarning
//	message: Resource batch/Job rollout-pin-fleet does not match the resource selector "team=platform" ...
func (a *argoChecker) excludedJobs() []string {
	var names []string
	for _, condition := range a.app.Get("status", "conditions").Items() {
		rest, isJob := strings.CutPrefix(condition.Get("message").Text(), "Resource batch/Job ")
		if condition.Get("type").Text() != "ExcludedResourceWarning" || !isJob {
			continue
		}
		if name, _, _ := strings.Cut(rest, " "); name == a.preflight.Job.Name || install.IsBarrier(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// checkLastSync checks that the Application has the hook, which only the record of a sync shows.
func (a *argoChecker) checkLastSync() error {
	state := a.app.Get("status", "operationState")
	sync := state.Get("operation", "sync")
	ranJob := slices.ContainsFunc(a.jobsOfLastSync(), func(run jobRun) bool { return run.name == a.preflight.Job.Name })
	// Self-heal syncs selected resources, and runs no hooks.
	wasFullSync := state.Get("phase").Text() == "Succeeded" && len(sync.Get("resources").Items()) == 0
	switch {
	case ranJob: // The hook is installed.
	case wasFullSync && sync.Get("syncStrategy", "apply").Exists():
		a.addProblem("the Application's last sync used the apply strategy, which runs no hooks", "sync the Application again without --strategy apply")
	case wasFullSync:
		a.addProblem("the Application's last sync did not run the Job", a.addHookAdvice())
	case a.preflight.Job.UID == "": // The Job was read from a file.
		return errors.New("no sync has run the Job yet; " + a.addHookAdvice())
	case a.jobPredatesLastFullSync():
		a.addProblem("the Application's last full sync did not run the Job", a.addHookAdvice())
	}
	return nil
}

// clockSkew is how far Argo CD's clock may be ahead of the API server's.
const clockSkew = time.Minute

// jobPredatesLastFullSync reports whether the Job is left over from a removed hook, because a full sync
// would have recreated it. It reads the history, which lists only full syncs, as self-heal overwrites
// the record of the last sync.
func (a *argoChecker) jobPredatesLastFullSync() bool {
	history := a.app.Get("status", "history").Items()
	if len(history) == 0 {
		return false
	}

	started, err := time.Parse(time.RFC3339, history[len(history)-1].Get("deployStartedAt").Text())
	return err == nil && a.preflight.Job.CreationTimestamp.Add(clockSkew).Before(started)
}

// checkPermissions checks that the project and the application controller may run the Job.
func (a *argoChecker) checkPermissions(ctx context.Context) error {
	if err := a.checkProject(ctx); err != nil {
		return err
	}
	account, err := a.cluster.ControllerAccount(ctx, a.argoNamespace())
	if account == "" {
		return err
	}
	job := a.preflight.Job
	jobNames := []string{job.Name}
	if isHookOfPhase(job, "Sync") {
		// The Job runs in both PreSync and Sync, and Argo CD must also create the empty Jobs between the runs.
		jobNames = append(jobNames, install.BarrierNames(a.preflight.Target.Name)...)
	}
	fix := fmt.Sprintf("%s; if the Argo CD operator manages your installation, you can instead label namespace %s %s=%s",
		a.regenerateAdvice("--argocd-account", account), job.Namespace, inspect.ManagedByLabel, a.argoNamespace())
	return a.checkCanCreateJobs(ctx, types.NamespacedName{Namespace: a.argoNamespace(), Name: account}, jobNames, fix)
}

// checkProject reads the AppProject into a.project, and checks that it permits the Job's namespace.
func (a *argoChecker) checkProject(ctx context.Context) (err error) {
	ref := model.Reference{GroupKind: model.GroupKind{Group: a.preflight.Target.Group, Kind: "AppProject"}, Namespace: a.argoNamespace(), Name: a.app.Get("spec", "project").Text()}
	if a.project, err = a.cluster.Read(ctx, ref); err != nil {
		return err
	} else if a.project == nil {
		a.addProblem(describe(ref)+" does not exist", "create it, or correct spec.project")
		return nil
	}
	// Negated destinations are left to Argo CD, which names them in the sync's error.
	permitted := false
	for _, destination := range a.project.Get("spec", "destinations").Items() {
		pattern := destination.Get("namespace").Text()
		matches, err := argoglob.Match(pattern, a.preflight.Job.Namespace)
		if err != nil {
			a.addProblem(describe(ref)+" has a malformed destination", err.Error())
		}
		permitted = permitted || matches || strings.HasPrefix(pattern, "!")
	}
	if !permitted {
		a.addProblem(fmt.Sprintf("namespace %s, where the Job runs, is not a destination of %s", a.preflight.Job.Namespace, describe(ref)), "add the namespace to the project's destinations, or "+a.regenerateAdvice("--namespace", "NAME"))
	}
	return nil
}
