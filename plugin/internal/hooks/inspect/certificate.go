package inspect

import (
	"context"
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/cert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

const (
	// SelfSignedSecret holds the certificate that argocd-server generates.
	SelfSignedSecret = "argocd-secret"
	// externalTLSSecret takes precedence over SelfSignedSecret, if it exists.
	externalTLSSecret = "argocd-server-tls"
)

// Certificate is the TLS certificate of argocd-server.
type Certificate struct {
	// Namespace and Secret say where it is stored.
	Namespace, Secret string
	// Chain starts with the server's own certificate.
	Chain []*x509.Certificate
	// CA is the Secret's ca.crt, if it has one.
	CA []byte
}

// Certificate returns the certificate of the instance in a namespace, or nil if it has none.
func (c *Cluster) Certificate(ctx context.Context, namespace string) (*Certificate, error) {
	for _, name := range []string{externalTLSSecret, SelfSignedSecret} {
		secret, err := c.Kube.CoreV1().Secrets(namespace).Get(ctx, name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return nil, err
		}
		if len(secret.Data[corev1.TLSCertKey]) == 0 {
			continue
		}
		chain, err := cert.ParseCertsPEM(secret.Data[corev1.TLSCertKey])
		if err != nil {
			return nil, fmt.Errorf("tls.crt of Secret %s/%s: %w", namespace, name, err)
		}
		return &Certificate{Namespace: namespace, Secret: name, Chain: chain, CA: secret.Data["ca.crt"]}, nil
	}
	return nil, nil
}

// TrustedBy reports whether the PEM certificates in ca, or the system's if ca is nil,
// verify the chain. It does not look at names, nor at whether the certificate has expired.
func (c *Certificate) TrustedBy(ca []byte) bool {
	options := x509.VerifyOptions{Intermediates: x509.NewCertPool()}
	if c.Expiry().Before(time.Now()) {
		options.CurrentTime = c.Expiry()
	}
	if ca != nil {
		options.Roots = x509.NewCertPool()
		options.Roots.AppendCertsFromPEM(ca)
	}
	for _, intermediate := range c.Chain[1:] {
		options.Intermediates.AddCert(intermediate)
	}
	_, err := c.Chain[0].Verify(options)
	return err == nil
}

// Expiry is when the server's own certificate expires.
func (c *Certificate) Expiry() time.Time { return c.Chain[0].NotAfter }

// NameFor returns a server name that the certificate is valid for. It prefers host, and then a name
// other than localhost. It returns "" if the certificate has no DNS names.
func (c *Certificate) NameFor(host string) string {
	if c.Chain[0].VerifyHostname(host) == nil {
		return host
	}
	names := c.Chain[0].DNSNames
	if len(names) == 0 {
		return ""
	}
	i := max(0, slices.IndexFunc(names, func(name string) bool { return name != "localhost" }))
	return strings.Replace(names[i], "*", "argocd", 1)
}

// RenewalAdvice says how to get a new certificate.
func (c *Certificate) RenewalAdvice(argo *ArgoCD) string {
	switch {
	case c.Secret == externalTLSSecret:
		return fmt.Sprintf("renew the certificate in Secret %s/%s", c.Namespace, c.Secret)
	case argo.OperatorManaged():
		return fmt.Sprintf("put a new certificate into Secret %s/%s, and its CA into the Job's Secret", c.Namespace, externalTLSSecret)
	}
	return fmt.Sprintf(`Argo CD never renews this certificate. Remove tls.crt and tls.key from Secret %s/%s, run %s, and run the token.sh that preflight init writes. Before that, find the other clients that pin the old certificate, because they need the new one too`,
		c.Namespace, c.Secret, shell.Command("kubectl rollout restart -n %s deployment/%s", c.Namespace, argo.Service.Name))
}
