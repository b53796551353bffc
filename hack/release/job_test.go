package main

import (
	"crypto/sha256"
	"fmt"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"
)

// hookDir is the shipped output of preflight init flux.
const hookDir = "../../gitops/flux/rollout-pin/clusters"

// liveFlux is a Kustomization whose source has an artifact with the given URL and digest.
const liveFlux = `
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
status: {artifact: {revision: new, url: %q, digest: "sha256:%x"}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: clusters, namespace: flux-system}
spec: {sourceRef: {kind: GitRepository, name: flux-system}, dependsOn: [{name: clusters-preflight}]}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: clusters-preflight, namespace: flux-system}
spec: {sourceRef: {kind: GitRepository, name: flux-system}}
status: {lastAttemptedRevision: new}
`

func pool(version string) string {
	return `
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: default}
spec:
  clusterName: shop
  replicas: 2
  selector: {matchLabels: {pool: web}}
  template:
    metadata: {labels: {pool: web}}
    spec:
      clusterName: shop
      version: ` + version + `
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
`
}

func definition(kind, plural, group, version string) string {
	return fmt.Sprintf(`---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[2]s.%[3]s}
spec:
  group: %[3]s
  scope: Namespaced
  names: {kind: %[1]s, plural: %[2]s}
  versions: [{name: %[4]s, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`, kind, plural, group, version)
}

// startAPIServer runs the kube-apiserver and etcd of a folder until the test ends.
func startAPIServer(t *testing.T, programs string) *envtest.Environment {
	t.Helper()
	log.SetLogger(logr.Discard())
	env := &envtest.Environment{BinaryAssetsDirectory: programs, ControlPlaneStartTimeout: 5 * time.Minute, ControlPlaneStopTimeout: time.Minute}
	env.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").Set("endpoint-reconciler-type", "none")
	_, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })
	return env
}

// TestImageRunsAsTheJob gives the container what a kubelet would on OpenShift: the Job's
// command, a read-only root, a user that the image does not know, and a ServiceAccount.
func TestImageRunsAsTheJob(t *testing.T) {
	program := tool(t, "kube", "KUBEBUILDER_ASSETS", "kubectl")
	dir, run := loadImage(t)
	env := startAPIServer(t, filepath.Dir(program))
	config := env.Config
	write := func(name, content string) string {
		name = filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, []byte(content), 0o644))
		return name
	}
	must := func(in, program string, args ...string) string {
		out, err := run(in, program, args...)
		require.NoError(t, err, out)
		return out
	}
	kubeconfig := write("kubeconfig", string(env.KubeConfig))
	kubectl := func(in string, args ...string) string {
		return must(in, program, append(args, "--kubeconfig", kubeconfig)...)
	}

	definitions := definition("Kustomization", "kustomizations", "kustomize.toolkit.fluxcd.io", "v1") +
		definition("GitRepository", "gitrepositories", "source.toolkit.fluxcd.io", "v1") +
		definition("MachineDeployment", "machinedeployments", "cluster.x-k8s.io", "v1beta2")
	kubectl(definitions, "apply", "-f", "-")
	kubectl(definitions, "wait", "--for=condition=Established", "-f", "-")
	kubectl("", "create", "namespace", "flux-system")
	kubectl("", "apply", "-k", hookDir)
	kubectl(pool("v1.32.1"), "apply", "-f", "-")

	var job batchv1.Job
	text, err := os.ReadFile(filepath.Join(hookDir, "hook", "job.yaml"))
	require.NoError(t, err)
	require.NoError(t, yaml.Unmarshal(text, &job))
	write("account/token", strings.TrimSpace(kubectl("", "create", "token", "-n", job.Namespace, job.Spec.Template.Spec.ServiceAccountName)))
	write("account/ca.crt", string(config.CAData))
	write("account/namespace", job.Namespace)
	message := write("termination-log", "")
	require.NoError(t, os.Chmod(message, 0o666))
	api, err := url.Parse(config.Host)
	require.NoError(t, err)

	container := job.Spec.Template.Spec.Containers[0]
	args := []string{
		"run", "--rm", "--network=host", "--user=1000720000:0", "--passwd=false", "--read-only", "--read-only-tmpfs=false",
		"--cap-drop=ALL", "--security-opt=no-new-privileges", "--http-proxy=false", "--entrypoint=" + container.Command[0],
		"--env=KUBERNETES_SERVICE_HOST=" + api.Hostname(), "--env=KUBERNETES_SERVICE_PORT=" + api.Port(),
		"--volume=" + filepath.Join(dir, "account") + ":/var/run/secrets/kubernetes.io/serviceaccount:ro",
		"--volume=" + message + ":/dev/termination-log",
	}
	for _, variable := range container.Env {
		args = append(args, "--env="+variable.Name+"="+variable.Value)
	}
	for _, mount := range container.VolumeMounts {
		args = append(args, "--tmpfs="+mount.MountPath+":mode=777")
	}
	args = append(append(args, imageTag), container.Args...)

	artifacts := httptest.NewServer(fileServer(dir))
	defer artifacts.Close()
	for version, want := range map[string]string{"v1.32.1": "PASSED: ", "v1.32.2": "BLOCKED: Kustomization flux-system/clusters: "} {
		write("revision/pool.yaml", pool(version))
		must("", "tar", "-czf", filepath.Join(dir, "artifact.tar.gz"), "-C", filepath.Join(dir, "revision"), "pool.yaml")
		archive, err := os.ReadFile(filepath.Join(dir, "artifact.tar.gz"))
		require.NoError(t, err)
		kubectl(fmt.Sprintf(liveFlux, artifacts.URL+"/artifact.tar.gz", sha256.Sum256(archive)), "apply", "--server-side", "--force-conflicts", "-f", "-")

		out, err := run("", podman, args...)
		require.Equal(t, version == "v1.32.1", err == nil, out)
		require.Equal(t, err != nil, strings.Contains(out, "rollout/not-allowed"), out)
		summary, err := os.ReadFile(message)
		require.NoError(t, err)
		require.Contains(t, string(summary), want)
	}
}
