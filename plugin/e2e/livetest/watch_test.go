package livetest

import (
	"fmt"
	"net/http"
	"os"
	"path"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
)

const (
	// patience is long, because it passes only when a test fails.
	patience = 5 * time.Minute
	tick     = 50 * time.Millisecond
)

func TestWatch(t *testing.T) {
	t.Parallel()
	p := startOwn(t)
	p.awaitWatchCaches(t)
	account := p.account(t, "watcher", "explain", "wait").Config()
	var all sync.WaitGroup
	for name, test := range map[string]func(*testing.T, *hosted){
		"at-rest": testAtRest, "named": testNamedNodePool, "selector": testNamedMachineDeployment, "filter": testWatchWithFilter,
		"released-roles": testReleasedRoles, "unreadable": testUnreadableKind, "later": testKindInstalledLater, "behind": testObjectBehindAMachine,
		"expired": testExpiredVersion, "partial": testPartialDiscovery, "renewed": testRenewedKubeconfig, "agent": testAgentMachine,
		"old-etcd": testWatchesThatNeedAVersion, "failing": testFailingWatch, "throttled": testThrottledRenewal, "stopped": testStoppedServer,
		"throttled-wait": testWaitWhileThrottled,
	} {
		all.Go(func() { t.Run(name, func(t *testing.T) { test(t, p.hosted(t, name, account).withSecrets()) }) })
	}
	all.Wait()
}

// awaitWatchCaches lets tests count requests. The server fills the cache of a custom kind on first
// use. Until then it refuses watches, and afterwards the version of an earlier list may be too old.
func (p *plane) awaitWatchCaches(t *testing.T) {
	t.Helper()
	server, err := dynamic.NewForConfig(p.env.Config)
	require.NoError(t, err)
	for _, crd := range p.env.CRDs {
		for _, version := range crd.Spec.Versions {
			resource := schema.GroupVersionResource{Group: crd.Spec.Group, Version: version.Name, Resource: crd.Spec.Names.Plural}
			require.EventuallyWithT(t, func(c *assert.CollectT) {
				events, err := server.Resource(resource).Watch(t.Context(), metav1.ListOptions{})
				require.NoError(c, err)
				events.Stop()
			}, patience, tick)
		}
	}
}

func (h *hosted) withSecrets() *hosted {
	for _, name := range []string{"token", "user-data"} {
		require.NoError(h.t, h.apply(fmt.Sprintf(`
apiVersion: v1
kind: Secret
metadata: {name: %[1]s-workers-%[2]s, namespace: %[3]s-shop, annotations: {hypershift.openshift.io/nodePool: %[3]s/workers}}
stringData: {value: hunter2}`, name, firstHash, h.namespace)))
	}
	return h
}

func testAtRest(t *testing.T, h *hosted) {
	g := newGateway(t, h.account)
	run := g.start("explain --watch -o json --interval 1s --request-timeout 1h -n at-rest")
	awaitState(t, run, "workers", "Healthy")
	g.idle()
	h.count(2, 2, 1)
	awaitState(t, run, "workers", "Progressing")
	h.count(2, 2, 2)
	awaitState(t, run, "workers", "Healthy")
	require.NoError(t, h.client.Delete(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "at-rest-shop", Name: "user-data-workers-" + firstHash}}))
	awaitState(t, run, "workers", "Degraded")

	asked := map[string]int{}
	for _, r := range g.asked(func(r *http.Request) bool { return isList(r) || isWatch(r) }) {
		asked[fmt.Sprint(r.URL.Path, " watch=", isWatch(r), r.URL.Query().Get("fieldSelector"))]++ // Events have two selectors.
		assert.Equal(t, isList(r), r.URL.Query().Has("timeout"), "the request timeout must not cut a watch: %s", r.URL)
		if path.Base(r.URL.Path) == "secrets" {
			assert.Contains(t, r.Header.Get("Accept"), "as=PartialObjectMetadata")
		}
	}
	assert.Contains(t, asked, "/api/v1/namespaces/at-rest-shop/secrets watch=true")
	for request, times := range asked {
		assert.Equal(t, 1, times, request)
	}
	assert.NotContains(t, run.Output(), "warning")
}

// testNamedNodePool has an interval that never ends, so that only a watch can tell the change.
func testNamedNodePool(t *testing.T, h *hosted) {
	require.NoError(t, h.apply("{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: other, namespace: named}, spec: {clusterName: other}}"))
	h.count(2, 2, 1)
	g := newGateway(t, h.account)
	run := g.start("wait np/workers -n named --interval 1h")
	run.Prints("Progressing")
	h.count(2, 2, 2)
	run.Exits(0)
	for _, r := range g.asked(isList) {
		assert.Regexp(t, "/namespaces/named(-shop)?/", r.URL.Path)
	}
}

// addCluster adds a Cluster whose MachineDeployment has one Machine, which waits for its instance.
func (h *hosted) addCluster(name string) {
	require.NoError(h.t, h.apply(strings.NewReplacer("NAME", name, "SPACE", h.namespace).Replace(`
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: NAME, namespace: SPACE}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: NAME-md, namespace: SPACE}
spec: {clusterName: NAME, replicas: 1, template: {spec: {clusterName: NAME}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata: {name: NAME-set, namespace: SPACE, labels: {cluster.x-k8s.io/cluster-name: NAME, cluster.x-k8s.io/deployment-name: NAME-md}}
spec: {clusterName: NAME, replicas: 1, template: {spec: {clusterName: NAME}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: NAME-0, namespace: SPACE, labels: {cluster.x-k8s.io/cluster-name: NAME, cluster.x-k8s.io/set-name: NAME-set}}
spec:
  clusterName: NAME
  bootstrap: {dataSecretName: data}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ShedMachine, name: NAME-0}`)))
	h.setStatus("cluster.x-k8s.io/v1beta2", "MachineDeployment", name+"-md", "{observedGeneration: 1, replicas: 1, upToDateReplicas: 1, availableReplicas: 0, readyReplicas: 0}")
}

func (h *hosted) named(apiVersion, kind, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": h.namespace, "name": name},
	}}
}

func (h *hosted) setStatus(apiVersion, kind, name, status string) {
	patch := h.mergePatch("status: " + status)
	require.NoError(h.t, h.client.Status().Patch(h.t.Context(), h.named(apiVersion, kind, name), patch))
}

// install adds a kind to a group of Cluster API, with one object.
func (h *hosted) install(group, kind, name string) (apiVersion string) {
	return h.installIn(group+".cluster.x-k8s.io", kind, name)
}

// installIn adds a kind to any group, with one object.
func (h *hosted) installIn(group, kind, name string) (apiVersion string) {
	require.NoError(h.t, h.apply(fmt.Sprintf(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[3]ss.%[1]s, annotations: {api-approved.kubernetes.io: unapproved}}
spec:
  group: %[1]s
  names: {kind: %[2]s, plural: %[3]ss}
  scope: Namespaced
  versions:
  - {name: v1beta2, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}`,
		group, kind, strings.ToLower(kind))))
	require.EventuallyWithT(h.t, func(c *assert.CollectT) {
		require.NoError(c, h.create(h.named(group+"/v1beta2", kind, name)))
	}, patience, tick)
	return group + "/v1beta2"
}

func testNamedMachineDeployment(t *testing.T, h *hosted) {
	h.addCluster("east")
	h.addCluster("west")
	g := newGateway(t, h.account)
	run := g.start("explain md/east-md -n selector --watch -o json --interval 1h")
	awaitState(t, run, "east-md", "Progressing")
	require.NoError(t, h.client.Delete(t.Context(), h.named("cluster.x-k8s.io/v1beta2", "MachineDeployment", "east-md")))
	awaitState(t, run, "east-md", gone)
	machines := g.asked(func(r *http.Request) bool { return path.Base(r.URL.Path) == "machines" })
	require.Len(t, machines, 2, "a list and a watch")
	for _, r := range machines {
		assert.Contains(t, r.URL.Path, "/namespaces/selector/")
		assert.Equal(t, "cluster.x-k8s.io/cluster-name in (east)", r.URL.Query().Get("labelSelector"))
	}
	assert.NotContains(t, run.Output(), "west")
}

func testWatchWithFilter(t *testing.T, h *hosted) {
	h.count(2, 2, 1)
	run := newGateway(t, h.account).start("explain --watch -o json -n filter --health Progressing --metrics-address 127.0.0.1:0")
	address := metricsAddress(t, run) + "/metrics"
	eventuallyServes(t, address, `health="Progressing"`)
	h.count(2, 2, 2)
	awaitState(t, run, "workers", "Healthy")
	requireNoEvent(t, run, gone)
	assert.NotContains(t, eventuallyServes(t, address, "rollout_pin_read_success 1"), "rollout_pin_pool_health")
}

// holder makes a user with the rules of some roles.
func (h *hosted) holder(edit func(*rbacv1.PolicyRule), files ...string) *rest.Config {
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: h.namespace}}
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(h.t, err)
		var part rbacv1.ClusterRole
		require.NoError(h.t, yaml.Unmarshal(text, &part))
		role.Rules = append(role.Rules, part.Rules...)
	}
	for i := range role.Rules {
		edit(&role.Rules[i])
	}
	require.NoError(h.t, h.client.Create(h.t.Context(), role))
	require.NoError(h.t, h.client.Create(h.t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: role.Name}, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
		Subjects: []rbacv1.Subject{{Kind: "User", Name: role.Name}},
	}))
	pools := map[string]any{"apiGroups": []any{"hypershift.openshift.io"}, "resources": []any{"nodepools"}, "verbs": []any{"list"}}
	require.Eventually(h.t, func() bool { return h.allows(h.t, role.Name, pools) }, patience, tick)
	addingUser.Lock()
	defer addingUser.Unlock()
	user, err := h.env.AddUser(envtest.User{Name: role.Name}, nil)
	require.NoError(h.t, err)
	return user.Config()
}

// addingUser guards the serial number of envtest's certificates.
var addingUser sync.Mutex

func testReleasedRoles(t *testing.T, h *hosted) {
	g := newGateway(t, h.holder(func(*rbacv1.PolicyRule) {}, "testdata/roles-4e98923c/explain-no-secrets.yaml", "testdata/roles-4e98923c/wait.yaml"))
	h.count(2, 2, 1)
	wait, watch := g.start("wait -n released-roles --interval 200ms"), g.start("explain --watch -o json -n released-roles --interval 1s")
	wait.Prints("Progressing")
	watch.Prints("Progressing")
	h.count(2, 2, 2)
	wait.Exits(0)
	awaitState(t, watch, "workers", "Healthy")
	for _, output := range []string{wait.Output(), watch.Output()} {
		assert.Equal(t, 1, strings.Count(output, phrase.WatchRefused), output)
		assert.NotContains(t, output, "error")
	}
}

func testUnreadableKind(t *testing.T, h *hosted) {
	account := h.holder(func(rule *rbacv1.PolicyRule) {
		for i, resource := range rule.Resources {
			rule.Resources[i] = strings.Replace(resource, "machinedeployments", "machinesets", 1)
		}
	}, "../../../gitops/rbac/explain-no-secrets.yaml")
	run := newGateway(t, account).start("explain --watch -n unreadable --interval 1s --metrics-address 127.0.0.1:0")
	address := metricsAddress(t, run) + "/metrics"
	page := eventuallyServes(t, address, `rollout_pin_unreadable_kind{kind="MachineDeployment"} 1`)
	assert.Contains(t, page, "rollout_pin_read_success 0")
	assert.Contains(t, page, `pool="workers"`)
	run.PrintsLine("machinedeployments", "gitops/rbac")

	require.NoError(t, h.apply(`
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: granted}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: rollout-pin-explain}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: unreadable}]`))
	assert.NotContains(t, eventuallyServes(t, address, "rollout_pin_read_success 1"), "rollout_pin_unreadable_kind")
}

func testKindInstalledLater(t *testing.T, h *hosted) {
	run := newGateway(t, h.account).start("explain --watch -n later --interval 1s")
	run.Prints("workers Healthy")
	h.install("controlplane", "ShedControlPlane", "shed")
	run.Prints("ShedControlPlane later/shed")
}

func testObjectBehindAMachine(t *testing.T, h *hosted) {
	h.addCluster("east")
	const failed = "{conditions: [{type: %s, status: 'False', reason: %s, message: no instance, lastTransitionTime: '2020-01-01T00:00:00Z'}]}"
	h.setStatus("cluster.x-k8s.io/v1beta2", "Machine", "east-0", fmt.Sprintf(failed, "InfrastructureReady", "NotReady"))
	// The Machine is new, so only a terminal failure counts at once.
	h.setStatus("cluster.x-k8s.io/v1beta2", "Machine", "east-0", "{failureReason: CreateError, failureMessage: no instance}")
	version := h.install("infrastructure", "ShedMachine", "east-0")
	fail := func(reason string) {
		h.setStatus(version, "ShedMachine", "east-0", fmt.Sprintf(failed, "InstanceReady", reason))
	}
	fail("CreationFailed")
	g := newGateway(t, h.account)
	run := g.start("explain md/east-md --watch -n behind --interval 1s")
	run.PrintsLine("ShedMachine/east-0", "InstanceReady", "CreationFailed")
	gets := func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/shedmachines/east-0") }
	before := len(g.asked(gets))
	h.setStatus("cluster.x-k8s.io/v1beta2", "MachineDeployment", "east-md", "{replicas: 2, upToDateReplicas: 2}")
	g.idle()
	assert.Len(t, g.asked(gets), before, "it has not changed")
	fail("StartFailed")
	run.Prints("StartFailed")
}

func testExpiredVersion(t *testing.T, h *hosted) {
	g := newGateway(t, h.account)
	run := g.start("explain --watch -o json -n expired --interval 1s")
	awaitState(t, run, "workers", "Healthy")
	g.disturb(faults{token: "first", expired: true})
	h.count(2, 2, 1)
	awaitState(t, run, "workers", "Progressing")
	g.disturb(faults{token: "first"})
	g.idle()
	lists := len(g.asked(isList))
	h.count(2, 2, 2)
	awaitState(t, run, "workers", "Healthy")
	assert.Len(t, g.asked(isList), lists, "it watches again")
	requireNoEvent(t, run, "error", gone)
}

func testPartialDiscovery(t *testing.T, h *hosted) {
	h.addCluster("east")
	g := newGateway(t, h.account)
	g.disturb(faults{token: "first", hiddenGroup: "cluster.x-k8s.io"})
	run := g.start("explain --watch -o json -n partial --interval 1s")
	run.Prints(`"name":"workers"`)
	g.disturb(faults{token: "first"})
	run.Prints(`"name":"east-md"`)
	g.disturb(faults{token: "first", hiddenGroup: "cluster.x-k8s.io"})
	g.idle()
	requireNoEvent(t, run, gone)
}

func testRenewedKubeconfig(t *testing.T, h *hosted) {
	h.count(2, 2, 1)
	g := newGateway(t, h.account)
	run := g.start("wait -n renewed --interval 200ms")
	run.Prints("Progressing")
	g.disturb(faults{token: "second"})
	run.Prints("error: ")
	g.writeKubeconfig("second", "elsewhere")
	h.count(2, 2, 2)
	run.Exits(0)
}
