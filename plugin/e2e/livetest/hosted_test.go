package livetest

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// startOwn starts a control plane that a test may restart. Its kinds have a status
// subresource, so that only edits of the spec count as generations.
func startOwn(t *testing.T) *plane {
	t.Helper()
	env := &envtest.Environment{
		BinaryAssetsDirectory: realtest.Kube(t), ControlPlaneStartTimeout: 5 * time.Minute, ControlPlaneStopTimeout: 5 * time.Minute,
		CRDInstallOptions: envtest.CRDInstallOptions{MaxTime: 5 * time.Minute},
	}
	env.ControlPlane.GetAPIServer().CertDir = t.TempDir()
	text, err := os.ReadFile("../../../testdata/crds/stand-ins.yaml")
	require.NoError(t, err)
	for _, doc := range strings.Split(string(text), "\n---")[1:] {
		crd := &apiextensionsv1.CustomResourceDefinition{}
		require.NoError(t, yaml.Unmarshal([]byte(doc), crd))
		for i := range crd.Spec.Versions {
			crd.Spec.Versions[i].Subresources = &apiextensionsv1.CustomResourceSubresources{Status: &apiextensionsv1.CustomResourceSubresourceStatus{}}
		}
		env.CRDs = append(env.CRDs, crd)
	}
	cfg, err := env.Start()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, env.Stop()) })
	p := &plane{env: env}
	cfg.QPS = -1
	p.client, err = client.New(cfg, client.Options{})
	require.NoError(t, err)
	return p
}

// account makes a user with the roles of files in gitops/rbac.
func (p *plane) account(t *testing.T, name string, files ...string) *envtest.AuthenticatedUser {
	t.Helper()
	for _, file := range files {
		text, err := os.ReadFile("../../../gitops/rbac/" + file + ".yaml")
		require.NoError(t, err)
		role := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal(text, &role.Object))
		rules, _, _ := unstructured.NestedSlice(role.Object, "rules")
		require.NoError(t, client.IgnoreAlreadyExists(p.client.Create(t.Context(), role)))
		require.NoError(t, p.apply(fmt.Sprintf(`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: %[1]s-%[2]s}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %[2]s}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %[1]s}]`, name, role.GetName())))
		require.Eventually(t, func() bool { return p.allows(t, name, rules[0].(map[string]any)) }, patience, 20*time.Millisecond)
	}
	account, err := p.env.AddUser(envtest.User{Name: name}, nil)
	require.NoError(t, err)
	return account
}

// hosted is a HostedCluster with the NodePool workers, in a namespace of its own. Its methods
// write what HyperShift's operator and Cluster API would.
type hosted struct {
	*plane
	t         *testing.T
	namespace string
	account   *rest.Config
	// watch lets commands watch, instead of forcing them to poll.
	watch bool
	clock *waittest.Clock
}

const (
	releaseImage = "quay.io/openshift-release-dev/ocp-release:%s-x86_64"
	firstHash    = "aaaa1111"
)

func (p *plane) hosted(t *testing.T, namespace string, account *rest.Config) *hosted {
	h := &hosted{plane: p, t: t, namespace: namespace, account: account, clock: waittest.NewClock()}
	require.NoError(t, p.apply(fmt.Sprintf(`
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: shop, namespace: %[1]s}
spec: {platform: {type: AWS}, release: {image: %[2]q}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: %[1]s}
spec: {clusterName: shop, replicas: 2, platform: {type: AWS}, management: {upgradeType: Replace}, release: {image: %[3]q}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: workers, namespace: %[1]s-shop, annotations: {hypershift.openshift.io/nodePool: %[1]s/workers}}
spec: {clusterName: shop, replicas: 2}`, namespace, fmt.Sprintf(releaseImage, "4.18.9"), fmt.Sprintf(releaseImage, "4.18.5"))))
	h.observeCluster()
	h.deploy(firstHash, "4.18.5")
	h.count(2, 2, 2)
	h.complete(firstHash, "4.18.5")
	return h
}

func (h *hosted) object(kind string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion("hypershift.openshift.io/v1beta1")
	o.SetKind(kind)
	key := client.ObjectKey{Namespace: h.namespace, Name: "workers"}
	switch kind {
	case "HostedCluster":
		key.Name = "shop"
	case "MachineDeployment":
		key.Namespace += "-shop"
		o.SetAPIVersion("cluster.x-k8s.io/v1beta2")
	}
	require.NoError(h.t, h.client.Get(h.t.Context(), key, o))
	return o
}

func (h *hosted) mergePatch(text string) client.Patch {
	data, err := yaml.YAMLToJSON([]byte(text))
	require.NoError(h.t, err)
	return client.RawPatch(types.MergePatchType, data)
}

func (h *hosted) edit(kind, format string, args ...any) {
	require.NoError(h.t, h.client.Patch(h.t.Context(), h.object(kind), h.mergePatch(fmt.Sprintf(format, args...))))
}

// report writes a status, in which GENERATION stands for the object's.
func (h *hosted) report(kind, format string, args ...any) {
	o := h.object(kind)
	status := strings.ReplaceAll(fmt.Sprintf(format, args...), "GENERATION", fmt.Sprint(o.GetGeneration()))
	require.NoError(h.t, h.client.Status().Patch(h.t.Context(), o, h.mergePatch("status: "+status)))
}

func condition(name, status, reason, message string) string {
	return conditionSince(time.Now(), name, status, reason, message)
}

func conditionSince(since time.Time, name, status, reason, message string) string {
	return fmt.Sprintf("{type: %s, status: %q, reason: %s, message: %q, observedGeneration: GENERATION, lastTransitionTime: %q}",
		name, status, reason, message, since.UTC().Format(time.RFC3339))
}

func (h *hosted) observeCluster() {
	h.report("HostedCluster", "{conditions: [%s]}", condition("ReconciliationSucceeded", "True", "ReconciliatonSucceeded", ""))
}

// observePool sets the conditions of a reconcile. Updating is the one that is true, if any.
func (h *hosted) observePool(updating string, more ...string) {
	list := append([]string{condition("Ready", "True", "AsExpected", "")}, more...)
	for _, name := range []string{"UpdatingConfig", "UpdatingVersion", "UpdatingPlatformMachineTemplate"} {
		status := "False"
		if name == updating {
			status = "True"
		}
		list = append(list, condition(name, status, "AsExpected", ""))
	}
	h.report("NodePool", "{replicas: 2, conditions: [%s]}", strings.Join(list, ", "))
}

func (h *hosted) deploy(hash, version string) {
	h.edit("MachineDeployment", "spec: {template: {spec: {version: %s, bootstrap: {dataSecretName: user-data-workers-%s}}}}", version, hash)
}

func (h *hosted) count(total, upToDate, available int) {
	h.report("MachineDeployment", "{observedGeneration: GENERATION, replicas: %d, upToDateReplicas: %d, availableReplicas: %d, readyReplicas: %[3]d}", total, upToDate, available)
}

func (h *hosted) complete(hash, version string) {
	h.edit("NodePool", "metadata: {annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: %s}}", hash)
	h.report("NodePool", "{version: %s}", version)
	h.observePool("")
}

func (h *hosted) refuseRelease() { h.refuseReleaseSince(h.clock.Now().Add(-5 * time.Minute)) }

func (h *hosted) refuseReleaseSince(since time.Time) {
	h.observePool("", conditionSince(since, "ValidReleaseImage", "False", "ValidationFailed", "failed to pull the release image: manifest unknown"))
}

func (h *hosted) start(args ...string) *waittest.Run {
	transport, err := rest.TransportFor(h.account)
	require.NoError(h.t, err)
	cluster := &waittest.Cluster{URL: h.account.Host, Transport: transport, Lockstep: true, Watch: h.watch, Clock: h.clock}
	return waittest.Start(h.t, plugin.Main, cluster, append(args, "-n", h.namespace)...)
}

func (h *hosted) wait(args ...string) *waittest.Run {
	return h.start(append([]string{"wait", "--interval", "200ms", "--timeout", "1h"}, args...)...)
}

// waitsFor requires that the command goes on in the present state, and then lets a grace period pass.
func (h *hosted) waitsFor(run *waittest.Run, period time.Duration) {
	h.t.Helper()
	throughout(h.t, run)
	h.clock.Advance(period)
}
