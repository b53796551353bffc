package install

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// discoverArgoCD fills in, from a live argocd-server, what the generated preflight Job needs to call it:
// its address, the CA to trust, and its pods for the NetworkPolicies. Values from flags are kept.
func (c *hookCompleter) discoverArgoCD(ctx context.Context, service *corev1.Service) error {
	argo := c.hook.ArgoCD
	live, err := c.cluster.ArgoCD(ctx, service)
	c.warnIfReadFailed(err, "the settings of argocd-server", "--argocd-server")
	c.notef("Found Argo CD at Service %s.", live)
	c.addServers(ctx, live.Server)
	c.discoverAccount(ctx, live)
	if argo.Server == nil {
		if argo.Server, err = c.serverAddress(ctx, live); err != nil {
			return err
		}
	}
	if _, isService := inspect.ServiceOf(argo.Server); !isService {
		return nil // An ingress has a certificate of its own.
	}
	if live.UsesServiceCA() {
		argo.CA = cmp.Or(argo.CA, ServiceCA)
		return nil
	}
	c.discoverCertificate(ctx, live)
	return nil
}

// serverAddress returns the URL of the Service or, if the server runs without TLS, the public URL from
// argocd-cm.
func (c *hookCompleter) serverAddress(ctx context.Context, live *inspect.ArgoCD) (*url.URL, error) {
	if !live.Insecure {
		address := &url.URL{Scheme: "https", Host: live.Service.Name + "." + live.Service.Namespace + ".svc", Path: live.RootPath}
		if live.Port != 443 {
			address.Host += fmt.Sprintf(":%d", live.Port)
		}
		return address, nil
	}
	public, _ := c.cluster.ConfigMapValue(ctx, live.Service.Namespace, "argocd-cm", "url") // After an error, parsing fails below.
	address, err := hooks.ParseServer(public)
	if err != nil {
		return nil, fmt.Errorf("%s runs with --insecure, and the token is only sent over TLS: pass the HTTPS address of its ingress with --argocd-server, and --system-ca if a public CA signed the ingress's certificate", live)
	}
	c.hook.ArgoCD.CA = cmp.Or(c.hook.ArgoCD.CA, SystemCA)
	c.notef("argocd-server runs with --insecure, so the Job uses %s from argocd-cm and trusts public CAs. For a private CA, pass that address with --argocd-server.", address)
	return address, nil
}

// discoverCertificate chooses the name that the Job expects in the server's certificate, and what it
// verifies that with: the CA in the same Secret, or the public CAs, or else the certificate itself.
func (c *hookCompleter) discoverCertificate(ctx context.Context, live *inspect.ArgoCD) {
	argo := c.hook.ArgoCD
	certificate, err := c.cluster.Certificate(ctx, argo.Namespace)
	if c.warnIfReadFailed(err, "Argo CD's certificate", "--argocd-server-name") || certificate == nil {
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
	} else if certificate.TrustedBy(nil) { // A public CA has signed it.
		argo.CA = cmp.Or(argo.CA, SystemCA)
	}
	if certificate.Expiry().Before(time.Now()) {
		c.notef("Warning: Argo CD's certificate expired on %s, so the Job would block every sync. Fix: %s.", certificate.Expiry().Format(time.DateOnly), certificate.RenewalAdvice(live))
	}
}

// discoverAccount records the application controller's account if it needs a Role to create the Job. It
// decides by the namespace's managed-by label. An access review would see the Role of an earlier run,
// and conclude that none is needed.
func (c *hookCompleter) discoverAccount(ctx context.Context, live *inspect.ArgoCD) {
	argo := c.hook.ArgoCD
	if argo.Account != "" || !live.OperatorManaged() || c.hook.Namespace == argo.Namespace {
		return
	}
	namespace, err := c.cluster.Kube.CoreV1().Namespaces().Get(ctx, c.hook.Namespace, metav1.GetOptions{})
	if err == nil && namespace.Labels[inspect.ManagedByLabel] == argo.Namespace {
		return
	}
	argo.Account, err = c.cluster.ControllerAccount(ctx, argo.Namespace)
	c.warnIfReadFailed(err, "the application controller", "--argocd-account")
}
