package doctor

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// argoChecker checks the preflight of an Argo CD Application: the PreSync Job that gets the manifests of
// each sync from argocd-server, and blocks the sync if it replaces machines without an approval.
type argoChecker struct {
	*checker

	// checkServer fills in these two.
	serverURL   *url.URL        // nil if the Job's --argocd-server is invalid, or its Service cannot be read
	localServer *inspect.ArgoCD // nil unless serverURL names a Service in this cluster

	// checkApplication fills in these two. They stay nil if they cannot be read, as when Argo CD runs in
	// another cluster.
	app, project *model.Object
}

// checkArgoCDPreflight runs the checks in the order of the report. Each adds what is wrong to the report,
// and returns an error if it cannot tell. The first two also read the objects that the others need.
func (c *checker) checkArgoCDPreflight(ctx context.Context) {
	a := &argoChecker{checker: c}
	c.run(ctx, "server", a.checkServer)
	c.run(ctx, "application", a.checkApplication)
	c.run(ctx, "version", a.checkVersion)
	c.run(ctx, "races", a.checkRaces)
	c.run(ctx, "policies", a.checkPolicies)
	if a.app != nil && inspect.SelfHeals(a.app) {
		c.run(ctx, "self-heal", a.checkSelfHealRuns)
		c.run(ctx, "sizes", a.checkIgnoredSizes)
	}
	c.run(ctx, "token", a.checkToken)
	if a.serverURL != nil {
		c.run(ctx, "certificate", a.checkCertificate)
		c.run(ctx, "network", a.checkConnection)
	}
	if a.app != nil {
		c.run(ctx, "bypasses", a.checkChildren)
	}
	if a.app != nil && inspect.ApplicationSetOf(a.app) != "" {
		c.run(ctx, "removal", a.checkRemoval)
	}
}

// checkServer checks the Job's --argocd-server against the live server.
func (a *argoChecker) checkServer(ctx context.Context) error {
	address, err := hooks.ParseServer(a.preflight.pod.Flag("--argocd-server"))
	if err != nil {
		a.addProblem("--argocd-server: "+err.Error(), a.regenerateAdvice())
		return nil //nolint:nilerr // it is reported as a problem
	}
	name, isService := inspect.ServiceOf(address)
	if !isService {
		a.serverURL = address
		return nil
	}

	service, err := a.cluster.Kube.CoreV1().Services(name.Namespace).Get(ctx, name.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		a.addProblem(fmt.Sprintf("the Job connects to Service %s, which does not exist", name), a.regenerateAdvice())
		return nil
	} else if err != nil {
		return err
	}

	instance, err := a.cluster.ArgoCD(ctx, service)
	if err != nil {
		return err
	}

	a.serverURL = address
	a.localServer = instance
	if !slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == portOf(address) }) {
		a.addProblem(fmt.Sprintf("Service %s has no port %d", name, portOf(address)), a.regenerateAdvice())
	}
	if instance.Insecure {
		a.addProblem("argocd-server runs with --insecure, and the Job sends its token only over TLS", a.regenerateAdvice("--argocd-server", "HOST_OF_ITS_INGRESS"))
	}
	if strings.Trim(instance.RootPath, "/") != strings.Trim(address.Path, "/") {
		a.addProblem(fmt.Sprintf("argocd-server has the root path %q, and the Job's address has %q", instance.RootPath, address.Path), a.regenerateAdvice())
	}
	return nil
}

func (a *argoChecker) checkConnection(ctx context.Context) error {
	if a.localServer == nil {
		return a.checkNetwork(ctx, nil, portOf(a.serverURL))
	}
	return a.checkNetwork(ctx, []inspect.Server{a.localServer.Server})
}

func (a *argoChecker) argoNamespace() string {
	if a.localServer != nil {
		return a.localServer.Service.Namespace
	}
	if a.app != nil {
		return cmp.Or(a.app.Get("status", "controllerNamespace").Text(), a.app.Namespace)
	}
	return "argocd"
}

// checkChildren reports child Applications that affect machines and have no hook. They sync
// independently of their parent.
func (a *argoChecker) checkChildren(ctx context.Context) error {
	hierarchy, err := hooks.WithDescendants(ctx, a.cluster.Read, a.app)
	if err != nil {
		return err
	}
	bypassFinder, err := a.bypassFinder()
	if err != nil {
		return err
	}
	for _, child := range hierarchy[1:] { // The first is the Application itself.
		ref := child.Reference()
		a.belowPreflight[ref] = true
		if ref.GroupKind == manifest.Application && !a.hasPreflight(ref) && bypassFinder.AffectsMachines(child) {
			a.addProblem("the child "+describe(ref)+" applies clusters or pools, and syncs without a preflight", initAdviceForObject(child))
		}
	}
	return nil
}
