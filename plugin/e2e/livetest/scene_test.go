package livetest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"
)

// sceneKinds are the API versions of the kinds that the scenes of wait write.
var sceneKinds = map[string]string{
	"Cluster": "cluster.x-k8s.io/v1beta2", "MachineDeployment": "cluster.x-k8s.io/v1beta2", "MachinePool": "cluster.x-k8s.io/v1beta2",
	"KubeadmControlPlane": "controlplane.cluster.x-k8s.io/v1beta2", "MachineSet": "cluster.x-k8s.io/v1beta2", "Machine": "cluster.x-k8s.io/v1beta2",
	"ClusterClass": "cluster.x-k8s.io/v1beta2", "KubeadmControlPlaneTemplate": "controlplane.cluster.x-k8s.io/v1beta2",
	"DockerClusterTemplate": "infrastructure.cluster.x-k8s.io/v1beta2", "AWSMachinePool": "infrastructure.cluster.x-k8s.io/v1beta2", "Application": "argoproj.io/v1alpha1",
	"DockerMachineTemplate": "infrastructure.cluster.x-k8s.io/v1beta2", "AWSMachineTemplate": "infrastructure.cluster.x-k8s.io/v1beta2",
	"Kustomization": "kustomize.toolkit.fluxcd.io/v1", "HelmRelease": "helm.toolkit.fluxcd.io/v2",
	"GitRepository": "source.toolkit.fluxcd.io/v1", "OCIRepository": "source.toolkit.fluxcd.io/v1", "HelmChart": "source.toolkit.fluxcd.io/v1",
}

// installSceneKinds adds those that the stand-ins lack.
func (p *plane) installSceneKinds(t *testing.T) {
	t.Helper()
	options := envtest.CRDInstallOptions{MaxTime: 5 * time.Minute}
	for kind, apiVersion := range sceneKinds {
		group, version, _ := strings.Cut(apiVersion, "/")
		if group == "cluster.x-k8s.io" || kind == "KubeadmControlPlane" {
			continue
		}
		plural := strings.Replace(strings.ToLower(kind)+"s", "repositorys", "repositories", 1)
		crd := &apiextensionsv1.CustomResourceDefinition{}
		require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, `
metadata: {name: %[1]s.%[2]s}
spec:
  group: %[2]s
  scope: Namespaced
  names: {kind: %[3]s, plural: %[1]s}
  versions:
  - {name: %[4]s, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}`,
			plural, group, kind, version), crd))
		options.CRDs = append(options.CRDs, crd)
	}
	_, err := envtest.InstallCRDs(p.env.Config, options)
	require.NoError(t, err)
}

// manifest writes an object of the test's namespace. Metadata and spec are YAML in flow style.
func (h *hosted) manifest(kind, name, metadata, spec string) string {
	return fmt.Sprintf("---\n{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: %s, %s}, spec: {%s}}\n", sceneKinds[kind], kind, name, h.namespace, metadata, spec)
}

func (h *hosted) decode(text string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	require.NoError(h.t, yaml.Unmarshal([]byte(text), &o.Object), text)
	return o
}

// deliver applies manifests as a delivery tool does.
func (h *hosted) deliver(manifests ...string) { h.applyAs("delivery", manifests...) }

func (h *hosted) applyAs(manager string, manifests ...string) {
	for _, text := range manifests {
		require.NoError(h.t, h.client.Apply(h.t.Context(), client.ApplyConfigurationFromUnstructured(h.decode(text)), client.FieldOwner(manager), client.ForceOwnership))
	}
}

func (h *hosted) remove(manifest string) {
	require.NoError(h.t, h.client.Delete(h.t.Context(), h.decode(manifest)))
}

func (h *hosted) get(kind, name string) *unstructured.Unstructured {
	o := h.decode(h.manifest(kind, name, "", ""))
	require.NoError(h.t, h.client.Get(h.t.Context(), client.ObjectKeyFromObject(o), o))
	return o
}

// mergeStatus merges fields into a status, in which GENERATION stands for the object's.
func (h *hosted) mergeStatus(kind, name, format string, args ...any) {
	o := h.get(kind, name)
	status := strings.ReplaceAll(fmt.Sprintf(format, args...), "GENERATION", fmt.Sprint(o.GetGeneration()))
	require.NoError(h.t, h.client.Status().Patch(h.t.Context(), o, h.mergePatch("status: {"+status+"}")))
}

const (
	ofPlain    = "labels: {cluster.x-k8s.io/cluster-name: plain}"
	autoscaler = `annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1", cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "9"}`
)

func (h *hosted) plainCluster(spec string) string { return h.manifest("Cluster", "plain", "", spec) }

// deployment is a MachineDeployment of the Cluster plain.
func (h *hosted) deployment(name, metadata string, replicas int, version string) string {
	return h.workers("MachineDeployment", name, metadata, replicas, version)
}

func (h *hosted) workers(kind, name, metadata string, replicas int, version string) string {
	if !strings.Contains(metadata, "labels:") {
		metadata = ofPlain + ", " + metadata
	}
	return h.manifest(kind, name, metadata, fmt.Sprintf(`clusterName: plain, replicas: %d, template: {spec: {clusterName: plain, version: %s,
bootstrap: {dataSecretName: boot}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}}}`, replicas, version))
}

// counts gives a MachineDeployment its MachineSets and Machines, NAME-0 and so on. The last ones
// are outdated, and the first ones not available.
func (h *hosted) counts(name string, total, upToDate, available int) {
	deployment := h.get("MachineDeployment", name)
	version, _, _ := unstructured.NestedString(deployment.Object, "spec", "template", "spec", "version")
	const counters = "observedGeneration: GENERATION, replicas: %d, upToDateReplicas: %d, availableReplicas: %d, readyReplicas: %[3]d"
	next := 0
	for _, set := range []struct {
		name, version string
		size          int
	}{{name + "-new", version, upToDate}, {name + "-old", "v1.32.0", total - upToDate}} {
		if set.size == 0 {
			continue
		}
		h.applyAs("controller", h.workers("MachineSet", set.name, ownedBy(deployment), set.size, set.version))
		h.mergeStatus("MachineSet", set.name, "observedGeneration: GENERATION, replicas: %d", set.size)
		owner := ownedBy(h.get("MachineSet", set.name))
		for range set.size {
			machine, ready := fmt.Sprint(name, "-", next), "True"
			if next++; next <= total-available {
				ready = "False"
			}
			h.applyAs("controller", h.manifest("Machine", machine, ofPlain+", "+owner, "clusterName: plain, version: "+set.version))
			h.mergeStatus("Machine", machine, "phase: Running, nodeRef: {name: %s}, conditions: [%s, %s]", machine, condition("Ready", ready, "Ready", ""), condition("Available", ready, "Available", ""))
		}
	}
	surplus := []string{h.manifest("Machine", fmt.Sprint(name, "-", total), "", "")}
	if total == upToDate {
		surplus = append(surplus, h.manifest("MachineSet", name+"-old", "", ""))
	}
	for _, text := range surplus {
		require.NoError(h.t, client.IgnoreNotFound(h.client.Delete(h.t.Context(), h.decode(text))))
	}
	h.mergeStatus("MachineDeployment", name, counters, total, upToDate, available)
}

func ownedBy(o *unstructured.Unstructured) string {
	return fmt.Sprintf("ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %q, controller: true}]", o.GetAPIVersion(), o.GetKind(), o.GetName(), o.GetUID())
}

// clone is a git repository with one file of manifests.
type clone struct {
	t   *testing.T
	dir string
}

func newClone(t *testing.T) clone {
	c := clone{t, t.TempDir()}
	c.git(time.Now(), "init", "-b", "main")
	return c
}

func (c clone) git(date time.Time, args ...string) {
	cmd := exec.CommandContext(c.t.Context(), "git", append([]string{"-C", c.dir, "-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
	cmd.Env = append(os.Environ(), "GIT_COMMITTER_DATE="+date.Format(time.RFC3339))
	out, err := cmd.CombinedOutput()
	require.NoError(c.t, err, "%s", out)
}

// commit commits each text in turn.
func (c clone) commit(date time.Time, revisions ...string) clone {
	for _, text := range revisions {
		require.NoError(c.t, os.WriteFile(filepath.Join(c.dir, "fleet.yaml"), []byte(text), 0o600))
		c.git(date, "add", "-A")
		c.git(date, "commit", "--allow-empty", "-m", "change")
	}
	return c
}

// lastChange has the flags for the commit that is checked out.
func (c clone) lastChange() []string { return []string{"-f", c.dir, "--base-ref", "HEAD^"} }

// repository commits each text in turn as one file, and returns the flags for the last change.
func (h *hosted) repository(revisions ...string) []string {
	return newClone(h.t).commit(time.Now(), revisions...).lastChange()
}
