package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/gobwas/glob"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// clockSkew is how far Argo CD's clock may be ahead of the API server's.
const clockSkew = time.Minute

// argoGate is the examination of a gated Application.
type argoGate struct {
	*examination
	address *url.URL
	// instance is nil unless the address is that of a Service.
	instance *inspect.ArgoCD
	// app and project are nil if Argo CD runs in another cluster.
	app, project *model.Object
}

func (e *examination) examineArgoCD(ctx context.Context) {
	a := &argoGate{examination: e}
	e.run(ctx, "server", a.checkServer)
	e.run(ctx, "application", a.checkApplication)
	e.run(ctx, "races", a.checkRaces)
	e.run(ctx, "policies", a.checkPolicies)
	e.run(ctx, "token", a.checkToken)
	if a.address != nil {
		e.run(ctx, "certificate", a.checkCertificate)
		e.run(ctx, "network", a.checkConnection)
	}
	if a.app != nil {
		e.run(ctx, "bypasses", a.checkChildren)
	}
	if a.app != nil && inspect.SetOf(a.app) != "" {
		e.run(ctx, "removal", a.checkRemoval)
	}
}

func (a *argoGate) checkServer(ctx context.Context) error {
	address, err := hooks.ParseServer(a.pod.Flag("--argocd-server"))
	if err != nil {
		a.problem("--argocd-server: "+err.Error(), a.regenerate())
		return nil //nolint:nilerr // it is reported as a problem
	}
	name, direct := inspect.ServiceOf(address)
	if !direct {
		a.address = address
		return nil
	}
	service, err := a.Kube.CoreV1().Services(name.Namespace).Get(ctx, name.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		a.problem(fmt.Sprintf("the Job connects to Service %s, which does not exist", name), a.regenerate())
		return nil
	} else if err != nil {
		return err
	}
	instance, err := a.ArgoCD(ctx, service)
	if err != nil {
		return err
	}
	a.address, a.instance = address, instance
	if !slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == portOf(address) }) {
		a.problem(fmt.Sprintf("Service %s has no port %d", name, portOf(address)), a.regenerate())
	}
	if instance.Insecure {
		a.problem("argocd-server runs with --insecure, and the Job sends its token only over TLS", a.regenerate("--argocd-server HOST_OF_ITS_INGRESS"))
	}
	if strings.Trim(instance.RootPath, "/") != strings.Trim(address.Path, "/") {
		a.problem(fmt.Sprintf("argocd-server has the root path %q, and the Job's address has %q", instance.RootPath, address.Path), a.regenerate())
	}
	return nil
}

func (a *argoGate) checkConnection(ctx context.Context) error {
	if a.instance == nil {
		return a.checkNetwork(ctx, nil, portOf(a.address))
	}
	return a.checkNetwork(ctx, []inspect.Server{a.instance.Server})
}

// home returns the namespace of the instance.
func (a *argoGate) home() string {
	if a.instance != nil {
		return a.instance.Service.Namespace
	}
	if a.app != nil {
		return cmp.Or(a.app.Get("status", "controllerNamespace").Text(), a.app.Namespace)
	}
	return "argocd"
}

func (a *argoGate) checkApplication(ctx context.Context) (err error) {
	if !runsIn(a.Job, "PreSync") {
		a.problem("the Job is not a PreSync hook, so a sync does not wait for it", a.regenerate())
	}
	target := a.Target
	target.Namespace = cmp.Or(target.Namespace, a.home())
	switch a.app, err = a.Read(ctx, target); {
	case err != nil:
		return err
	case a.app == nil && a.instance == nil:
		return errors.New("it is not in this cluster")
	case a.app == nil:
		a.problem(describe(target)+" does not exist", "create it, or "+a.regenerate("--application NAMESPACE/NAME"))
		return nil
	}
	if a.app.Get("spec", "sourceHydrator").Exists() {
		a.problem("it has spec.sourceHydrator, so the Job blocks every sync", "remove the hook, and run check in CI")
	}
	return cmp.Or(a.checkLastSync(), a.checkPermissions(ctx))
}

// checkPermissions checks that the project and the application controller may run the Job.
func (a *argoGate) checkPermissions(ctx context.Context) error {
	if err := a.checkProject(ctx); err != nil {
		return err
	}
	account, err := a.ControllerAccount(ctx, a.home())
	if account == "" {
		return err
	}
	jobs := []string{a.Job.Name}
	if runsIn(a.Job, "Sync") {
		jobs = append(jobs, install.BarrierNames(a.Target.Name)...)
	}
	return a.checkApplier(ctx, types.NamespacedName{Namespace: a.home(), Name: account}, jobs,
		fmt.Sprintf("%s; with the operator you can instead label namespace %s %s=%s", a.regenerate("--argocd-account "+account), a.Job.Namespace, inspect.ManagedByLabel, a.home()))
}

// checkLastSync finds out whether the Application has the hook, which only a sync shows.
func (a *argoGate) checkLastSync() error {
	state := a.app.Get("status", "operationState")
	sync := state.Get("operation", "sync")
	ran := slices.ContainsFunc(a.jobsOfLastSync(), func(run jobRun) bool { return run.name == a.Job.Name })
	// Self-healing syncs selected resources, without hooks.
	complete := state.Get("phase").Text() == "Succeeded" && len(sync.Get("resources").Items()) == 0
	switch {
	case ran:
	case complete && sync.Get("syncStrategy", "apply").Exists():
		a.problem("its last sync used the apply strategy, which runs no hooks", "sync it again without --strategy apply")
	case complete:
		a.problem("its last sync did not run the Job", a.addHook())
	case a.Job.UID == "": // it was read from a file
		return errors.New("no sync has run the Job yet; " + a.addHook())
	case a.predatesLastWholeSync():
		a.problem("its last whole sync did not run the Job", a.addHook())
	}
	return nil
}

// predatesLastWholeSync finds a Job that is left over from a removed hook. Self-heal replaces
// the record of the last sync, but only a whole sync enters the history, and that recreates the Job.
func (a *argoGate) predatesLastWholeSync() bool {
	history := a.app.Get("status", "history").Items()
	if len(history) == 0 {
		return false
	}

	started, err := time.Parse(time.RFC3339, history[len(history)-1].Get("deployStartedAt").Text())
	return err == nil && a.Job.CreationTimestamp.Add(clockSkew).Before(started)
}

func (a *argoGate) checkProject(ctx context.Context) (err error) {
	ref := model.Reference{GroupKind: model.GroupKind{Group: a.Target.Group, Kind: "AppProject"}, Namespace: a.home(), Name: a.app.Get("spec", "project").Text()}
	if a.project, err = a.Read(ctx, ref); err != nil {
		return err
	} else if a.project == nil {
		a.problem(describe(ref)+" does not exist", "create it, or correct spec.project")
		return nil
	}
	// Negated destinations are left to Argo CD, which names them in the sync's error.
	permitted := slices.ContainsFunc(a.project.Get("spec", "destinations").Items(), func(destination model.Value) bool {
		pattern := destination.Get("namespace").Text()
		return strings.HasPrefix(pattern, "!") || matches(pattern, a.Job.Namespace)
	})
	if !permitted {
		a.problem(fmt.Sprintf("namespace %s, where the Job runs, is not a destination of %s", a.Job.Namespace, describe(ref)), "add it to the project, or "+a.regenerate("--namespace NAME"))
	}
	return nil
}

func matches(pattern, text string) bool {
	compiled, err := glob.Compile(pattern)
	return err == nil && compiled.Match(text)
}

// checkChildren finds Applications below the gated one, which sync by themselves.
func (a *argoGate) checkChildren(ctx context.Context) error {
	units, err := hooks.UnitsOf(ctx, a.Read, a.app)
	if err != nil {
		return err
	}
	deliveries, err := a.deliveries()
	if err != nil {
		return err
	}
	for _, unit := range units[1:] {
		ref := unit.Reference()
		a.covered[ref] = true
		if ref.GroupKind == manifest.Application && !a.hasGate(ref) && deliveries.ReachesMachines(unit) {
			a.problem("its child "+describe(ref)+" applies clusters or pools, and syncs without a hook", initCommandFor(unit))
		}
	}
	return nil
}
