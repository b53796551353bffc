package gitops

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// repo is a user's git repository, with the cluster that it is delivered to.
type repo struct {
	*plane
	dir string
}

func newRepo(t *testing.T, p *plane) *repo {
	r := &repo{plane: p, dir: t.TempDir()}
	r.git(t, "init", "-q", "-b", "main")
	return r
}

func (r *repo) git(t *testing.T, args ...string) string {
	t.Helper()
	return r.runIn(t, r.dir, "", "git", append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
}

// shell runs commands as a user would type them in the repository.
func (r *repo) shell(t *testing.T, script string) string {
	t.Helper()
	path := fmt.Sprintf("PATH=%q:%q:$PATH\n", filepath.Dir(r.kubectl), filepath.Dir(r.program))
	return r.runIn(t, r.dir, "", "bash", "-euo", "pipefail", "-c", path+script)
}

func (r *repo) write(t *testing.T, name, content string) {
	t.Helper()
	name = filepath.Join(r.dir, name)
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
	require.NoError(t, os.WriteFile(name, []byte(content), 0o644))
}

func (r *repo) commit(t *testing.T) string {
	t.Helper()
	r.git(t, "add", "-A")
	r.git(t, "commit", "-q", "--allow-empty", "-m", "change")
	return strings.TrimSpace(r.git(t, "rev-parse", "HEAD"))
}

func (p *plane) apply(t *testing.T, manifests string) {
	t.Helper()
	p.run(t, manifests, p.kubectl, "apply", "--server-side", "--force-conflicts", "-f", "-")
}

// patience is long, because it passes only when a test fails.
const patience = 10 * time.Minute

// eventually polls in the test's goroutine, so the condition may fail the test.
func eventually(t *testing.T, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !condition(); time.Sleep(250 * time.Millisecond) {
		require.True(t, time.Now().Before(deadline), "timed out waiting for %s", what)
	}
}

// pool is a MachineDeployment with its templates. It has no namespace, so a hook has to
// fill in the one that the controller would.
func pool(name, version, replicas string) string {
	return strings.NewReplacer("NAME", name, "VERSION", version, "REPLICAS", replicas).Replace(`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: NAME
spec:
  clusterName: shop
  replicas: REPLICAS
  selector: {matchLabels: {pool: NAME}}
  template:
    metadata: {labels: {pool: NAME}}
    spec:
      clusterName: shop
      version: VERSION
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: NAME}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: NAME}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: NAME
spec: {template: {spec: {postKubeadmCommands: [echo ready]}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: NAME
spec: {template: {spec: {customImage: "node:1"}}}
`)
}

// cluster is a Cluster without a control plane.
func cluster(name string) string {
	return fmt.Sprintf(`---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: %s}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: %[1]s}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerCluster
metadata: {name: %[1]s}
`, name)
}

// inCluster moves the result of pool to another Cluster.
func inCluster(name, manifests string) string {
	return strings.ReplaceAll(manifests, "clusterName: shop", "clusterName: "+name)
}

// writeNote writes a ConfigMap that no pool reads, and that has no owner.
func (r *repo) writeNote(t *testing.T, name, note string) {
	t.Helper()
	r.write(t, "clusters/notes.yaml", "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: "+name+"}, data: {note: "+note+"}}")
}

// livePool returns a pool's version and replicas, or "" if it does not exist.
func (p *plane) livePool(t *testing.T, name string) string {
	t.Helper()
	return p.run(t, "", p.kubectl, "get", "machinedeployment", name, "-n", namespace, "--ignore-not-found", "-o", "jsonpath={.spec.template.spec.version} {.spec.replicas}")
}
