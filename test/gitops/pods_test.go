package gitops

import (
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// A new workload needs a test in which the kubelet of this package runs it.
func TestEveryShippedWorkloadRuns(t *testing.T) {
	tested := []string{
		"argocd/rollout-pin/clusters/hook/job.yaml", // argocd_engine_test.go
		"fleet/cluster/job.yaml",                    // fleet_test.go
		"fleet/cluster/merge.yaml",                  // fleet_test.go
		"flux/rollout-pin/clusters/hook/job.yaml",   // flux_test.go
		"monitoring/deployment.yaml",                // testExporter
	}
	workload := regexp.MustCompile(`(?m)^kind: (Deployment|Job|CronJob)$`)
	files := os.DirFS(filepath.Join(repository, "gitops"))
	var shipped []string
	require.NoError(t, fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(files, name)
		if workload.Match(text) {
			shipped = append(shipped, name)
		}
		return err
	}))
	assert.Equal(t, tested, shipped)
}

// testLongRunning runs the commands that follow a cluster in pods: with a token, a shipped
// role and no kubeconfig.
func testLongRunning(t *testing.T, p *plane) {
	if !mountsAccounts() {
		realtest.Skip(t, "unshare", "unshare cannot make a mount namespace here")
	}
	p.run(t, `
{apiVersion: v1, kind: Namespace, metadata: {name: followed}}
---
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: followed}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: idle, namespace: followed}
spec: {clusterName: shop, replicas: 0, template: {spec: {clusterName: shop, version: v1.33.1}}}
status: {replicas: 0, conditions: [{type: Available, status: "True"}]}
`, p.kubectl, "apply", "-f", "-")
	for _, role := range []string{"explain-no-secrets.yaml", "wait.yaml"} {
		p.run(t, "", p.kubectl, "apply", "-f", filepath.Join(repository, "gitops", "rbac", role))
	}
	t.Run("exporter", func(t *testing.T) { testExporter(t, p) })
	t.Run("wait", func(t *testing.T) { testWaitJob(t, p) })
}

func testExporter(t *testing.T, p *plane) {
	p.run(t, "", p.kubectl, "apply", "-k", filepath.Join(repository, "gitops", "monitoring"))
	deployment, err := p.client.AppsV1().Deployments(namespace).Get(t.Context(), "rollout-pin-exporter", metav1.GetOptions{})
	require.NoError(t, err)

	// The pod has no network of its own, so it gets a free port on loopback.
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: deployment.Name}, Spec: deployment.Spec.Template.Spec}
	args := pod.Spec.Containers[0].Args
	args[slices.Index(args, "--metrics-address=:9464")] = "--metrics-address=" + listener.Addr().String()
	_, err = p.client.CoreV1().Pods(namespace).Create(t.Context(), pod, metav1.CreateOptions{})
	require.NoError(t, err)

	require.EventuallyWithT(t, func(c *assert.CollectT) {
		response, err := http.Get("http://" + listener.Addr().String() + "/metrics")
		require.NoError(c, err, p.kubelet.allLogs())
		defer response.Body.Close()
		page, err := io.ReadAll(response.Body)
		require.NoError(c, err)
		require.Contains(c, string(page), "rollout_pin_read_success 1")
		require.Contains(c, string(page), `health="Healthy",kind="MachineDeployment",pool="idle"`)
	}, patience, 200*time.Millisecond)
}

func testWaitJob(t *testing.T, p *plane) {
	p.run(t, "", p.kubectl, "create", "serviceaccount", "waiter", "-n", namespace)
	for _, role := range []string{"rollout-pin-explain-no-secrets", "rollout-pin-wait"} {
		p.run(t, "", p.kubectl, "create", "clusterrolebinding", "waiter-"+role, "--clusterrole", role, "--serviceaccount", namespace+":waiter")
	}
	for name, flags := range map[string][]string{"wait": nil, "wait-with-timeout": {"--request-timeout=50s"}} {
		command := append([]string{"/usr/local/bin/kubectl-rollout_pin", "wait", "md/idle", "--namespace=followed", "--timeout=2m"}, flags...)
		p.run(t, fmt.Sprintf(`
apiVersion: batch/v1
kind: Job
metadata: {name: %s, namespace: %s}
spec:
  backoffLimit: 0
  template:
    spec:
      serviceAccountName: waiter
      restartPolicy: Never
      containers: [{name: wait, image: rollout-pin, command: [%s]}]
`, name, namespace, strings.Join(command, ", ")), p.kubectl, "apply", "-f", "-")
		p.requireEnd(t, name, batchv1.JobComplete)
		assert.Contains(t, p.kubelet.jobLog(t, name), "Healthy")
	}
}
