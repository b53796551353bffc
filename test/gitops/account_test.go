package gitops

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// serviceAccount writes the volume with a token of the pod's ServiceAccount, bound to the pod.
func (k *kubelet) serviceAccount(ctx context.Context, pod *corev1.Pod, dir string) error {
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		BoundObjectRef: &authenticationv1.BoundObjectReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID},
	}}
	token, err := k.client.CoreV1().ServiceAccounts(pod.Namespace).CreateToken(ctx, pod.Spec.ServiceAccountName, request, metav1.CreateOptions{})
	if err != nil {
		return err
	}
	return errors.Join(
		os.MkdirAll(dir, 0o755),
		os.WriteFile(filepath.Join(dir, "token"), []byte(token.Status.Token), 0o600),
		os.WriteFile(filepath.Join(dir, "ca.crt"), k.cfg.CAData, 0o600),
		os.WriteFile(filepath.Join(dir, "namespace"), []byte(pod.Namespace), 0o600),
	)
}

// withAccount starts a command line that runs a program in a mount namespace of its own,
// with a folder at the fixed path where client-go looks for a pod's token.
func withAccount(dir string) []string {
	const script = `at=/var/run/secrets/kubernetes.io/serviceaccount
mount -t tmpfs tmpfs /var/run && mkdir -p $at && mount --bind "$0" $at && exec "$@"`
	return []string{"unshare", "--user", "--map-root-user", "--mount", "sh", "-c", script, dir}
}

// mountsAccounts reports whether this system lets a user have a mount namespace.
var mountsAccounts = sync.OnceValue(func() bool {
	line := append(withAccount(filepath.Dir(program)), "true")
	return exec.Command(line[0], line[1:]...).Run() == nil
})

// inCluster lets a process find the API server as a container does. Where the system has
// no mount namespaces, it gets a kubeconfig with the same token.
func (k *kubelet) inCluster(cmd *exec.Cmd, pod *corev1.Pod, account string) error {
	if !mountsAccounts() {
		file := filepath.Join(account, "kubeconfig")
		cmd.Env = append([]string{"KUBECONFIG=" + file}, cmd.Env...)
		return k.writeKubeconfig(file, pod.Namespace, account)
	}
	server, err := url.Parse(k.cfg.Host)
	if err != nil {
		return err
	}
	cmd.Env = append(cmd.Env,
		"KUBERNETES_SERVICE_HOST="+server.Hostname(), "KUBERNETES_SERVICE_PORT="+server.Port(),
		"KUBERNETES_MASTER="+k.fallback, "PATH="+os.Getenv("PATH"))
	cmd.Args = append(withAccount(account), cmd.Args...)
	cmd.Path, err = exec.LookPath(cmd.Args[0])
	return err
}

func (k *kubelet) writeKubeconfig(file, namespace, account string) error {
	config := clientcmdapi.NewConfig()
	config.Clusters["pod"] = &clientcmdapi.Cluster{Server: k.cfg.Host, CertificateAuthorityData: k.cfg.CAData}
	config.AuthInfos["pod"] = &clientcmdapi.AuthInfo{TokenFile: filepath.Join(account, "token")}
	config.Contexts["pod"] = &clientcmdapi.Context{Cluster: "pod", AuthInfo: "pod", Namespace: namespace}
	config.CurrentContext = "pod"
	return clientcmd.WriteToFile(*config, file)
}

// fallbackServer fails the test if it gets a request.
func fallbackServer(t *testing.T) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("a pod ignored its ServiceAccount, and asked client-go's fallback address for %s", r.URL)
		w.WriteHeader(http.StatusBadRequest)
	}))
	t.Cleanup(server.Close)
	return server.URL
}
