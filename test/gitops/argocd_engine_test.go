package gitops

import (
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync/common"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/test/gitops/internal/poolcontroller"
)

// engine is Argo CD's sync engine behind a mock of the two API calls of the hook.
type engine struct {
	repo    *repo
	app     *application
	answers sync.Map
	targets []*unstructured.Unstructured
}

func (e *engine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	answer, _ := e.answers.Load(r.URL.Path)
	fmt.Fprint(w, answer)
}

func (e *engine) notify(t *testing.T, commit string) {
	encode := func(v any) string {
		data, err := json.Marshal(v)
		require.NoError(t, err)
		return string(data)
	}
	e.targets = e.app.tracked(t, e.repo.shell(t, `for f in clusters/*.yaml rollout-pin/clusters/hook/*; do echo ---; cat "$f"; done`))
	var manifests []string
	for _, o := range e.targets {
		o = o.DeepCopy()
		o.SetNamespace("")
		manifests = append(manifests, encode(o))
	}
	var resources []map[string]string
	for _, o := range e.app.liveObjects(t, e.targets) {
		resources = append(resources, map[string]string{"group": o.GroupVersionKind().Group, "kind": o.GetKind(), "namespace": o.GetNamespace(), "name": o.GetName()})
	}
	e.answers.Store("/api/v1/applications/clusters/manifests", `{"manifests": `+encode(manifests)+`}`)
	e.answers.Store("/api/v1/applications/clusters", fmt.Sprintf(`{"metadata": {"name": "clusters", "namespace": "argocd"},
		"spec": {"source": {"path": "clusters"}, "destination": {"server": "https://kubernetes.default.svc", "namespace": "clusters"}},
		"status": {"resources": %s, "operationState": {"phase": "Running", "operation": {"sync": {"prune": true}},
			"syncResult": {"revision": %q, "source": {"path": "clusters"}}}}}`, encode(resources), commit))
}

func (e *engine) await(t *testing.T, _ string) bool {
	return e.app.sync(t, e.targets).phase.Successful()
}

// TestSyncEngine covers the generated hook where Argo CD itself is not built.
func TestSyncEngine(t *testing.T) {
	t.Parallel()
	r := newRepo(t, startPlane(t))
	poolcontroller.Start(t, r.cfg)
	e := &engine{repo: r, app: newApplication(t, r.plane)}
	server := httptest.NewTLSServer(e)
	defer server.Close()
	r.write(t, "ca.crt", string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})))
	r.write(t, "apps/app.yaml", argoApplication("clusters", `source: {repoURL: "`+server.URL+`/fleet.git", path: clusters}`))
	r.shell(t, `kubectl rollout-pin preflight init argocd --application clusters -n clusters --image rollout-pin --write --argocd-server `+server.URL+`
		kubectl apply -k rollout-pin/clusters
		kubectl create secret generic rollout-pin-clusters -n clusters --from-literal=token=read-only --from-file=ca.crt`)
	gated{r, e}.testScenarios(t, "--dir clusters", gated.requireLeftRunning)
	step(t, "a stale Job does not let a rollout through", e.testStaleJob)
}

// testStaleJob is the first race of TestArgoCDRaces.
func (e *engine) testStaleJob(t *testing.T) {
	r := e.repo
	gated{r, e}.requireApplied(t)
	r.shell(t, "kubectl wait --for=delete --timeout=10m -n clusters "+barrierJobs)
	e.app.awaitJobs(t)

	r.lag.jobs.hold(t)
	r.write(t, "clusters/web.yaml", pool("web", unapprovedVersion, "4"))
	e.notify(t, r.commit(t))
	op := operation{phase: common.OperationRunning}
	started := metav1.Now()
	eventually(t, "the engine to take the stale result", func() bool {
		e.app.round(t, "HEAD", e.targets, started, &op)
		return len(op.results) > 0 && op.results[0].HookPhase.Successful()
	})
	for range 5 {
		e.app.round(t, "HEAD", e.targets, started, &op)
	}

	r.lag.jobs.release()
	op = e.app.finish(t, e.targets, started, op)
	require.Equal(t, approvedVersion+" 4", r.livePool(t, "web"))
	require.Equal(t, common.OperationFailed, op.phase)
	require.Contains(t, r.kubelet.lastMessage(), unapprovedVersion)
}
