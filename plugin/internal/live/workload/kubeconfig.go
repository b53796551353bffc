package workload

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// contextConfig returns the client configuration for a named context of the user's kubeconfig.
func contextConfig(kubeconfig clientcmd.ClientConfig, name string) (*rest.Config, error) {
	raw, err := kubeconfig.RawConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	if _, found := raw.Contexts[name]; !found {
		return nil, fmt.Errorf("the kubeconfig has no context %q: see `kubectl config get-contexts`", name)
	}
	return clientcmd.NewNonInteractiveClientConfig(raw, name, &clientcmd.ConfigOverrides{}, kubeconfig.ConfigAccess()).ClientConfig()
}

// kubeconfigSecret returns where Cluster API or HyperShift stores a cluster's admin kubeconfig. It
// depends only on the cluster's name, so no field of a manifest can point at another Secret.
func kubeconfigSecret(id workloadcluster.ID) (name, key string) {
	if id.Hosted {
		return id.Name + "-admin-kubeconfig", "kubeconfig"
	}
	return id.Name + "-kubeconfig", "value"
}

// readWithSecret reads a workload cluster with the admin kubeconfig that its management cluster stores.
func (r *Reader) readWithSecret(ctx context.Context, id workloadcluster.ID) (*workloadcluster.Cluster, error) {
	management, err := r.options.Kubeconfig.ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster: %w", err)
	}
	client, err := r.connect(management)
	if err != nil {
		return nil, fmt.Errorf("reach the management cluster: %w", err)
	}

	name, key := kubeconfigSecret(id)
	useContext := shell.Command("use --workload %s=context:NAME", id.String())

	var secret corev1.Secret
	err = client.Get().AbsPath("/api/v1").Namespace(id.Namespace).Resource("secrets").Name(name).Do(withoutLogs(ctx)).Into(&secret)
	if err != nil {
		return nil, &workloadcluster.UnavailableError{
			Because: fmt.Sprintf("Secret %s/%s cannot be read: the management cluster %s", id.Namespace, name, describeFailure(err)),
			How:     useContext + ", or check that the Secret exists and that the role of gitops/rbac/workload-secrets.yaml names it",
		}
	}

	config, err := untrustedConfig(secret.Data[key])
	if err != nil {
		return nil, &workloadcluster.UnavailableError{
			Because: fmt.Sprintf("the kubeconfig in Secret %s/%s is refused: %v", id.Namespace, name, err),
			How:     useContext,
		}
	}
	return r.readServer(ctx, config)
}

// untrustedConfig reads a kubeconfig that someone else may have written. It drops client-go's
// errors, which quote the text.
func untrustedConfig(text []byte) (*rest.Config, error) {
	raw, err := clientcmd.Load(text)
	if err != nil {
		return nil, errors.New("it cannot be parsed")
	}

	// This comes before validation, which already opens the files.
	if field := unsafeField(raw); field != "" {
		return nil, fmt.Errorf("it has %s, which could run a program or read a file on this machine", field)
	}

	config, err := clientcmd.NewNonInteractiveClientConfig(*raw, raw.CurrentContext, &clientcmd.ConfigOverrides{}, nil).ClientConfig()
	if err != nil {
		return nil, errors.New("it has no valid current context")
	}
	return config, nil
}

func unsafeField(config *clientcmdapi.Config) string {
	for _, name := range slices.Sorted(maps.Keys(config.AuthInfos)) {
		switch user := config.AuthInfos[name]; {
		case user.Exec != nil:
			return "exec"
		case user.AuthProvider != nil:
			return "auth-provider"
		case user.TokenFile != "":
			return "tokenFile"
		case user.ClientCertificate != "":
			return "client-certificate"
		case user.ClientKey != "":
			return "client-key"
		}
	}

	for _, cluster := range config.Clusters {
		if cluster.CertificateAuthority != "" {
			return "certificate-authority"
		}
	}
	return ""
}
