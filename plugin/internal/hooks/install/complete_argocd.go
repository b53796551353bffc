package install

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

const (
	stockNamespace = "argocd"
	stockService   = "argocd-server"
	// openShiftInstance is the name and the namespace of OpenShift GitOps' default instance.
	openShiftInstance = "openshift-gitops"
)

func (c *completion) completeArgoCD(ctx context.Context) error {
	argo := c.ArgoCD
	if argo.Server != nil {
		if service, found := inspect.ServiceOf(argo.Server); found {
			argo.Namespace, argo.Service = cmp.Or(argo.Namespace, service.Namespace), cmp.Or(argo.Service, service.Name)
		}
	}
	if err := c.completeTarget(ctx); err != nil {
		return err
	}
	service, err := c.findArgoCD(ctx)
	if err != nil {
		return err
	}
	if service != nil {
		argo.Namespace, argo.Service = service.Namespace, service.Name
	}
	if argo.Namespace == "" && c.Target.Namespace == openShiftInstance {
		argo.Namespace = openShiftInstance
	}
	if argo.Namespace == "" && cmp.Or(c.Target.Namespace, stockNamespace) != stockNamespace {
		c.note("Assuming that Argo CD runs in namespace %s. If it runs beside the Application, pass --argocd-namespace %s.", stockNamespace, c.Target.Namespace)
	}
	argo.Namespace, argo.Project = cmp.Or(argo.Namespace, stockNamespace), cmp.Or(argo.Project, "default")
	c.Target.Namespace = cmp.Or(c.Target.Namespace, argo.Namespace)
	c.Namespace = cmp.Or(c.Namespace, c.Target.Namespace)
	if service == nil {
		c.assumeArgoCD()
	} else if err := c.discoverArgoCD(ctx, service); err != nil {
		return err
	}
	argo.CASecret, argo.CAKey = cmp.Or(argo.CASecret, inspect.SelfSignedSecret), cmp.Or(argo.CAKey, corev1.TLSCertKey)
	argo.CA = cmp.Or(argo.CA, SecretCA)
	c.completePolicies(ctx)
	return nil
}

// findArgoCD returns the Service of the Application's instance. That is nil if the cluster
// does not show it, as when Argo CD runs in another one.
func (c *completion) findArgoCD(ctx context.Context) (*corev1.Service, error) {
	if c.cluster == nil {
		return nil, nil
	}
	argo := c.ArgoCD
	services, err := c.cluster.ArgoCDServices(ctx, argo.Namespace)
	if c.unread(err, "Argo CD's Service", "--argocd-namespace and --argocd-service") {
		return nil, nil
	}
	if argo.Service != "" {
		services = lists.Filter(services, func(s corev1.Service) bool { return s.Name == argo.Service })
	}
	likely := cmp.Or(c.Target.Namespace, stockNamespace)
	if near := lists.Filter(services, func(s corev1.Service) bool { return s.Namespace == likely }); len(near) > 0 {
		services = near
	}
	switch len(services) {
	case 0:
		c.note("Found no Service of Argo CD in this cluster.")
		return nil, nil
	case 1:
		return &services[0], nil
	}
	names := lists.Map(services, func(s corev1.Service) string { return s.Namespace + "/" + s.Name })
	return nil, fmt.Errorf("several Services belong to Argo CD (%s): choose one with --argocd-namespace and --argocd-service", strings.Join(names, ", "))
}

// assumeArgoCD derives the rest from the namespace and the name of the Service.
func (c *completion) assumeArgoCD() {
	argo := c.ArgoCD
	if argo.Service == "" && argo.Namespace == openShiftInstance {
		argo.Service = openShiftInstance + "-server"
	}
	argo.Service = cmp.Or(argo.Service, stockService)
	if argo.Server == nil {
		argo.Server = &url.URL{Scheme: "https", Host: argo.Service + "." + argo.Namespace + ".svc"}
	}
	_, direct := inspect.ServiceOf(argo.Server)
	if direct && argo.Service == openShiftInstance+"-server" {
		argo.CA = cmp.Or(argo.CA, ServiceCA)
	}
	onOpenShift := argo.CA == ServiceCA || argo.Namespace == openShiftInstance
	if onOpenShift && c.Namespace != argo.Namespace {
		argo.Account = cmp.Or(argo.Account, strings.TrimSuffix(argo.Service, "-server")+"-argocd-application-controller")
	}
	if direct {
		c.assumeServerName()
	}
	// The operator labels the pods with the Service's name, and the Helm chart with the stock one.
	for _, name := range lists.Distinct([]string{argo.Service, stockService}) {
		c.Servers = append(c.Servers, Server{Namespace: argo.Namespace, Name: name, Labels: map[string]string{"app.kubernetes.io/name": name}, Port: inspect.ArgoCDPort})
	}
}

// assumeServerName relies on the self-signed certificate having the stock name, whatever the Service's is.
func (c *completion) assumeServerName() {
	if argo := c.ArgoCD; argo.CA == "" && argo.Service != stockService {
		argo.ServerName = cmp.Or(argo.ServerName, stockService)
	}
}

func (c *completion) discoverArgoCD(ctx context.Context, service *corev1.Service) error {
	argo := c.ArgoCD
	live, err := c.cluster.ArgoCD(ctx, service)
	c.unread(err, "the settings of argocd-server", "--argocd-server")
	c.note("Found Argo CD at Service %s.", live)
	c.addServers(ctx, live.Server)
	c.discoverAccount(ctx, live)
	if argo.Server == nil {
		if argo.Server, err = c.addressOf(ctx, live); err != nil {
			return err
		}
	}
	if _, direct := inspect.ServiceOf(argo.Server); !direct {
		return nil
	}
	if live.UsesServiceCA() {
		argo.CA = cmp.Or(argo.CA, ServiceCA)
		return nil
	}
	c.discoverCertificate(ctx, live)
	return nil
}

func (c *completion) addressOf(ctx context.Context, live *inspect.ArgoCD) (*url.URL, error) {
	if !live.Insecure {
		address := &url.URL{Scheme: "https", Host: live.Service.Name + "." + live.Service.Namespace + ".svc", Path: live.RootPath}
		if live.Port != 443 {
			address.Host += fmt.Sprintf(":%d", live.Port)
		}
		return address, nil
	}
	public, _ := c.cluster.ConfigMapValue(ctx, live.Service.Namespace, "argocd-cm", "url") // the error below has the remedy
	address, err := hooks.ParseServer(public)
	if err != nil {
		return nil, fmt.Errorf("%s runs with --insecure, and the token is only sent over TLS: pass the HTTPS address of its ingress with --argocd-server, and --system-ca if a public CA signed that", live)
	}
	c.ArgoCD.CA = cmp.Or(c.ArgoCD.CA, SystemCA)
	c.note("It runs with --insecure, so the Job uses %s from argocd-cm and trusts public CAs. For a private CA, pass that address with --argocd-server.", address)
	return address, nil
}

func (c *completion) discoverCertificate(ctx context.Context, live *inspect.ArgoCD) {
	argo := c.ArgoCD
	certificate, err := c.cluster.Certificate(ctx, argo.Namespace)
	if c.unread(err, "Argo CD's certificate", "--argocd-server-name") || certificate == nil {
		c.assumeServerName()
		return
	}
	if name := certificate.NameFor(argo.Server.Hostname()); name != argo.Server.Hostname() {
		argo.ServerName = cmp.Or(argo.ServerName, name)
	}
	// A CA outlives a renewal, so it is preferred to the server's own certificate.
	argo.CASecret = certificate.Secret
	if len(certificate.CA) > 0 && certificate.TrustedBy(certificate.CA) {
		argo.CAKey = "ca.crt"
	} else if certificate.TrustedBy(nil) {
		argo.CA = cmp.Or(argo.CA, SystemCA)
	}
	if certificate.Expiry().Before(time.Now()) {
		c.note("Warning: Argo CD's certificate expired on %s, so the Job would block every sync. Fix: %s.", certificate.Expiry().Format(time.DateOnly), certificate.Renewal(live))
	}
}

// discoverAccount decides from the namespace's label and not from an access review, which
// would find the Role of an earlier run and drop it.
func (c *completion) discoverAccount(ctx context.Context, live *inspect.ArgoCD) {
	argo := c.ArgoCD
	if argo.Account != "" || !live.OperatorManaged() || c.Namespace == argo.Namespace {
		return
	}
	namespace, err := c.cluster.Kube.CoreV1().Namespaces().Get(ctx, c.Namespace, metav1.GetOptions{})
	if err == nil && namespace.Labels[inspect.ManagedByLabel] == argo.Namespace {
		return
	}
	argo.Account, err = c.cluster.ControllerAccount(ctx, argo.Namespace)
	c.unread(err, "the application controller", "--argocd-account")
}
