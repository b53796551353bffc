package install

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

const (
	defaultArgoNamespace = "argocd"
	defaultArgoService   = "argocd-server"
	// openShiftInstance is the name and the namespace of OpenShift GitOps' default instance.
	openShiftInstance = "openshift-gitops"
)

// completeArgoCD fills in how the preflight Job reaches the API of Argo CD. Each step sets only what is
// still empty, so the order is the precedence: flags, the Application, the live server, and the defaults.
func (c *hookCompleter) completeArgoCD(ctx context.Context) error {
	argo := c.hook.ArgoCD
	if argo.Server != nil {
		if service, found := inspect.ServiceOf(argo.Server); found {
			argo.Namespace = cmp.Or(argo.Namespace, service.Namespace)
			argo.Service = cmp.Or(argo.Service, service.Name)
		}
	}
	if err := c.completeTarget(ctx); err != nil {
		return err
	}
	argo.Sources = c.sourcesOfTarget()

	service, err := c.findArgoCD(ctx)
	if err != nil {
		return err
	}
	if service != nil {
		argo.Namespace = service.Namespace
		argo.Service = service.Name
	}
	if argo.Namespace == "" {
		argo.Namespace = c.guessArgoNamespace()
	}
	argo.Project = cmp.Or(argo.Project, "default")

	// By default the Application is in Argo CD's namespace, and the Job runs in the Application's.
	application := &c.hook.Target
	application.Namespace = cmp.Or(application.Namespace, argo.Namespace)
	c.hook.Namespace = cmp.Or(c.hook.Namespace, application.Namespace)

	if service == nil {
		c.assumeArgoCD()
	} else if err := c.discoverArgoCD(ctx, service); err != nil {
		return err
	}

	// By default the Job trusts a copy of Argo CD's self-signed certificate.
	argo.CASecret = cmp.Or(argo.CASecret, inspect.SelfSignedSecret)
	argo.CAKey = cmp.Or(argo.CAKey, corev1.TLSCertKey)
	argo.CA = cmp.Or(argo.CA, SecretCA)
	c.completePolicies(ctx)
	c.warnOfIgnoredSizes(ctx)
	return nil
}

func (c *hookCompleter) guessArgoNamespace() string {
	switch appNamespace := c.hook.Target.Namespace; appNamespace {
	case openShiftInstance:
		return openShiftInstance
	case "", defaultArgoNamespace:
		return defaultArgoNamespace
	default:
		c.notef("Assuming that Argo CD runs in namespace %s. If it runs in the Application's namespace, pass %s.", defaultArgoNamespace, shell.Command("--argocd-namespace %s", appNamespace))
		return defaultArgoNamespace
	}
}

// findArgoCD returns the Service of the argocd-server that manages the Application. It returns nil if
// none is found, as when Argo CD runs in another cluster.
func (c *hookCompleter) findArgoCD(ctx context.Context) (*corev1.Service, error) {
	if c.cluster == nil {
		return nil, nil
	}
	argo := c.hook.ArgoCD
	services, err := c.cluster.ArgoCDServices(ctx, argo.Namespace)
	if c.warnIfReadFailed(err, "Argo CD's Service", "--argocd-namespace and --argocd-service") {
		return nil, nil
	}
	if argo.Service != "" {
		services = lists.Filter(services, func(s corev1.Service) bool { return s.Name == argo.Service })
	}
	likelyNamespace := cmp.Or(c.hook.Target.Namespace, defaultArgoNamespace)
	if preferred := lists.Filter(services, func(s corev1.Service) bool { return s.Namespace == likelyNamespace }); len(preferred) > 0 {
		services = preferred
	}
	switch len(services) {
	case 0:
		c.notef("Found no Service of Argo CD in this cluster.")
		return nil, nil
	case 1:
		return &services[0], nil
	}
	names := lists.Map(services, func(s corev1.Service) string { return s.Namespace + "/" + s.Name })
	return nil, fmt.Errorf("several Services belong to Argo CD (%s): choose one with --argocd-namespace and --argocd-service", strings.Join(names, ", "))
}

// assumeArgoCD fills in the server's address, CA and pods by convention, when no live server was found.
func (c *hookCompleter) assumeArgoCD() {
	argo := c.hook.ArgoCD
	if argo.Service == "" && argo.Namespace == openShiftInstance {
		argo.Service = openShiftInstance + "-server"
	}
	argo.Service = cmp.Or(argo.Service, defaultArgoService)
	if argo.Server == nil {
		argo.Server = &url.URL{Scheme: "https", Host: argo.Service + "." + argo.Namespace + ".svc"}
	}

	_, isService := inspect.ServiceOf(argo.Server)
	if isService && argo.Service == openShiftInstance+"-server" {
		argo.CA = cmp.Or(argo.CA, ServiceCA)
	}
	onOpenShift := argo.CA == ServiceCA || argo.Namespace == openShiftInstance
	if onOpenShift && c.hook.Namespace != argo.Namespace {
		// There the application controller needs a Role to create the Job in another namespace.
		argo.Account = cmp.Or(argo.Account, strings.TrimSuffix(argo.Service, "-server")+"-argocd-application-controller")
	}
	if isService {
		c.assumeServerName()
	}

	// The operator labels the pods with the Service's name, and the Helm chart with "argocd-server".
	for _, name := range lists.Distinct([]string{argo.Service, defaultArgoService}) {
		c.hook.Servers = append(c.hook.Servers, Server{Namespace: argo.Namespace, Name: name, Labels: map[string]string{wellknown.AppNameLabel: name}, Port: inspect.ArgoCDPort})
	}
}

// assumeServerName expects the name "argocd-server" in the certificate. The self-signed certificate has
// that name, whatever the Service is called.
func (c *hookCompleter) assumeServerName() {
	if argo := c.hook.ArgoCD; argo.CA == "" && argo.Service != defaultArgoService {
		argo.ServerName = cmp.Or(argo.ServerName, defaultArgoService)
	}
}

// completePolicies finds out whether the cluster can run the admission policies that come with the hook.
func (c *hookCompleter) completePolicies(ctx context.Context) {
	if c.cluster == nil {
		return
	}

	served, err := c.cluster.PolicyVersions(ctx)
	switch {
	case err != nil:
		c.notef("Warning: could not read which admission policies the cluster serves. (%v)", err)
	case served.Validating != "v1":
		c.notef("Warning: the admission policies need Kubernetes 1.30 or later. Until then, skip the step that applies them, and turn off selfHeal. Without them, make sure that nobody uses a rollback or a selective sync, which skip the Job.")
	case served.Mutating == "":
		c.notef("This cluster serves no MutatingAdmissionPolicy, so self-heal may leave drift uncorrected in some situations. Run preflight doctor to list those situations.")
	}
	c.hook.ArgoCD.MutatingVersion = served.Mutating
}
