package explainrun

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// timeTravel is an exporter's tracker whose clock the test sets, on a server with watches.
type timeTravel struct {
	*tracker
	t      *testing.T
	server *fakekube.Server
	// events go to the watch of one resource.
	events chan fakekube.Object
	// failing is a path that the server answers with an error.
	failing atomic.Value
}

func newTimeTravel(t *testing.T, changing string, ignores ...suppress.Ignore) *timeTravel {
	t.Helper()
	w := &timeTravel{t: t, server: fakekube.New(t), events: make(chan fakekube.Object)}
	front := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if r.URL.Path == w.failing.Load() {
			http.Error(out, "overloaded", http.StatusServiceUnavailable)
			return
		}
		if !r.URL.Query().Has("watch") {
			w.server.ServeHTTP(out, r)
			return
		}
		var events chan fakekube.Object
		if path.Base(r.URL.Path) == changing {
			events = w.events
		}
		for http.NewResponseController(out).Flush() == nil {
			select {
			case o := <-events:
				_ = json.NewEncoder(out).Encode(fakekube.Object{"type": "MODIFIED", "object": o}) // Flush notices
			case <-r.Context().Done():
				return
			}
		}
	}))
	t.Cleanup(front.Close)
	flags := genericclioptions.NewConfigFlags(true)
	flags.KubeConfig = new((&fakekube.Server{Server: front}).Kubeconfig(t, "default", "here"))
	req := &Request{Config: flags, Suppressions: suppression.Options{Ignores: ignores}}
	var err error
	w.tracker, err = newTracker(t.Context(), req, newQuery(req), func(time.Time) time.Duration { return time.Hour })
	require.NoError(t, err)
	t.Cleanup(w.reset)
	w.withFindings = true
	w.publishesGlobalFindings = true
	return w
}

// evaluatesAt makes a round.
func (w *timeTravel) evaluatesAt(text string) bool {
	w.t.Helper()
	now, err := time.Parse(time.DateTime, text)
	require.NoError(w.t, err)
	before := w.evaluationCount
	require.NoError(w.t, w.update(w.t.Context(), now))
	return w.evaluationCount > before
}

// change returns when the watch has told of an object.
func (w *timeTravel) change(text string) {
	w.t.Helper()
	var o fakekube.Object
	require.NoError(w.t, yaml.Unmarshal([]byte(text), &o))
	w.events <- o
	require.True(w.t, w.watch.Wait(w.t.Context()))
}

const restingPool = `
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: %[1]s, namespace: default, generation: 1, resourceVersion: "1", annotations: {%[2]s}}
spec: {clusterName: %[1]s, replicas: 1, template: {spec: {}}, %[3]s}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}
---
{apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, metadata: {name: %[1]s, namespace: default}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata: {name: %[1]s, namespace: default, creationTimestamp: "2026-03-01T08:00:00Z", ownerReferences: [{kind: MachineDeployment, name: %[1]s}]}
spec: {clusterName: %[1]s, replicas: 1, template: {spec: {}}}
status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata: {name: %[1]s-0, namespace: default, creationTimestamp: "2026-03-01T08:00:00Z", ownerReferences: [{kind: MachineSet, name: %[1]s}]}
spec: {clusterName: %[1]s}
status: {phase: Running, nodeRef: {name: %[1]s-0}, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-01T08:05:00Z"}]}`

func TestAtRestOnlyWhatIsDueIsEvaluated(t *testing.T) {
	w := newTimeTravel(t, "", suppress.Ignore{Rule: "rollout/stalled", Reason: "known", Until: "2026-09-25"})
	w.server.Add(t, fmt.Sprintf(restingPool, "east", "", `rolloutAfter: "2026-10-01T00:00:00Z"`))
	w.server.Add(t, fmt.Sprintf(restingPool, "west", "", "paused: true"))
	require.True(t, w.evaluatesAt("2026-09-20 10:30:00"))
	requests := len(w.server.Requests())

	assert.False(t, w.evaluatesAt("2026-09-25 23:59:59"))
	assert.Empty(t, w.globalFindings)
	assert.True(t, w.evaluatesAt("2026-09-26 00:00:00"))
	assert.Equal(t, []metrics.FindingClass{{Rule: "config/suppression-expired", Severity: "warning"}}, w.globalFindings)

	assert.False(t, w.evaluatesAt("2026-09-30 23:59:59"))
	assert.Equal(t, health.Healthy, w.pools[0].Health)
	assert.Len(t, w.server.Requests(), requests)
	west := w.pools[1].lease
	assert.True(t, w.evaluatesAt("2026-10-01 00:00:01"))
	assert.Equal(t, health.Progressing, w.pools[0].Health)
	assert.Same(t, west, w.pools[1].lease, "the other cluster is not evaluated")
}

func TestFindingsAboutNoPoolFollowAChange(t *testing.T) {
	w := newTimeTravel(t, "machinedeployments")
	w.server.Add(t, fmt.Sprintf(restingPool, "east", "", ""))
	require.True(t, w.evaluatesAt("2026-09-20 10:00:00"))

	w.change(fmt.Sprintf(restingPool, "east", "note: harmless", ""))
	assert.True(t, w.evaluatesAt("2026-09-20 10:10:00"))
	assert.False(t, w.evaluatesAt("2026-09-20 10:20:00"))

	w.change(fmt.Sprintf(restingPool, "east", suppress.IgnoreAnnotation+"no.such-rule: known", ""))
	assert.True(t, w.evaluatesAt("2026-09-20 10:30:00"))
	assert.True(t, w.evaluatesAt("2026-09-20 10:35:00"))
	assert.Len(t, w.globalFindings, 1)
	assert.False(t, w.evaluatesAt("2026-09-21 10:00:00"))
}

func TestProgressBehindAMachineCountsAtOnce(t *testing.T) {
	const instance = `
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: ShedMachine
metadata: {name: east, namespace: default, resourceVersion: "%d", creationTimestamp: "2026-09-20T08:00:00Z"}
status: {conditions: [{type: InstanceReady, status: "False", severity: Info, reason: %s, lastTransitionTime: "2026-09-20T09:00:00Z"}]}`
	w := newTimeTravel(t, "shedmachines")
	w.server.Kinds = append(w.server.Kinds, fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "shedmachines", Kind: "ShedMachine"})
	w.server.Add(t, fmt.Sprintf(restingPool, "east", "", "")+`
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata: {name: east, namespace: default, creationTimestamp: "2026-09-20T08:00:00Z", ownerReferences: [{kind: MachineSet, name: east}]}
spec: {clusterName: east, bootstrap: {dataSecretName: data}, infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: ShedMachine, name: east}}
status: {phase: Provisioning, conditions: [{type: InfrastructureReady, status: "False", severity: Info, reason: Waiting, lastTransitionTime: "2026-09-20T08:00:00Z"}]}`)
	var stored fakekube.Object
	require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, instance, 1, "Cloning"), &stored))
	w.server.Put("shedmachines", stored)
	require.True(t, w.evaluatesAt("2026-09-20 10:30:00"))
	require.True(t, w.pools[0].Failing(), w.pools[0].Health)

	require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, instance, 2, "Booting"), &stored))
	w.change(fmt.Sprintf(instance, 2, "Booting"))
	require.True(t, w.evaluatesAt("2026-09-20 10:30:01"))
	assert.False(t, w.pools[0].Failing(), w.pools[0].Health)
}

const slowMachine = `
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata: {name: east, namespace: default, creationTimestamp: "2026-09-20T10:29:00Z", ownerReferences: [{kind: MachineSet, name: east}]}
spec: {clusterName: east, bootstrap: {dataSecretName: data}, infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3Machine, name: east}}
status: {phase: Provisioning, conditions: [{type: InfrastructureReady, status: "False", severity: Info, reason: Waiting, lastTransitionTime: "2026-09-20T10:29:00Z"}]}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: Metal3Machine
metadata: {name: east, namespace: default, creationTimestamp: "2026-09-20T10:29:00Z", annotations: {metal3.io/BareMetalHost: default/host}}`

// host has the label of the cluster that used it before.
const host = `
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata: {name: host, namespace: default, resourceVersion: "%d", labels: {cluster.x-k8s.io/cluster-name: west}}
status: {errorType: provisioning error, errorMessage: %s, provisioning: {state: provisioning}}`

// withHost gives the cluster east a machine that waits for a host, which it returns.
func (w *timeTravel) withHost() *fakekube.Object {
	w.server.Kinds = append(w.server.Kinds,
		fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "metal3machines", Kind: "Metal3Machine"},
		fakekube.Kind{Group: "metal3.io", Version: "v1alpha1", Resource: "baremetalhosts", Kind: "BareMetalHost"})
	w.server.Add(w.t, fmt.Sprintf(restingPool, "east", "", "")+slowMachine)
	w.server.Add(w.t, fmt.Sprintf(restingPool, "west", "", ""))
	var stored fakekube.Object
	require.NoError(w.t, yaml.Unmarshal(fmt.Appendf(nil, host, 1, "no disk"), &stored))
	w.server.Put("baremetalhosts", stored)
	return &stored
}

func TestAChangeReachesThePoolThatAskedForTheObject(t *testing.T) {
	w := newTimeTravel(t, "baremetalhosts")
	stored := w.withHost()
	require.True(t, w.evaluatesAt("2026-09-20 12:30:00"))
	require.Contains(t, w.pools[0].Cause.String(), "no disk")

	require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, host, 2, "no image"), stored))
	w.change(fmt.Sprintf(host, 2, "no image"))
	require.True(t, w.evaluatesAt("2026-09-20 12:30:01"))
	assert.Contains(t, w.pools[0].Cause.String(), "no image")
}

func TestAFailedDiscoveryIsRetried(t *testing.T) {
	w := newTimeTravel(t, "")
	w.withHost()
	w.failing.Store("/apis/metal3.io/v1alpha1")
	require.True(t, w.evaluatesAt("2026-09-20 10:30:00"))
	hostRef := model.Reference{GroupKind: model.GroupKind{Group: "metal3.io", Kind: "BareMetalHost"}, Namespace: "default", Name: "host"}
	require.False(t, w.hasObject(hostRef))

	w.failing.Store("")
	assert.True(t, w.evaluatesAt("2026-09-20 10:30:30"))
	assert.True(t, w.hasObject(hostRef))
}

func TestAnEditedBaselineReachesAllPools(t *testing.T) {
	w := newTimeTravel(t, "")
	w.server.Add(t, fmt.Sprintf(restingPool, "east", "", ""))
	file := filepath.Join(t.TempDir(), "baseline.yaml")
	write := func(entries string) {
		require.NoError(t, os.WriteFile(file, []byte("{apiVersion: "+document.APIVersion+", kind: Baseline, entries: ["+entries+"]}"), 0o600))
	}
	write("")
	w.req.Suppressions.Baseline = file
	require.True(t, w.evaluatesAt("2026-09-20 10:00:00"))
	require.False(t, w.evaluatesAt("2026-09-20 10:00:10"))

	write(`{rule: rollout/stalled, fingerprint: abc, until: "2026-09-01"}`)
	assert.True(t, w.evaluatesAt("2026-09-20 10:00:20"))
	assert.Equal(t, []metrics.FindingClass{{Rule: "config/suppression-expired", Severity: "warning"}}, w.globalFindings)
	assert.False(t, w.evaluatesAt("2026-09-20 10:00:30"))

	require.NoError(t, os.Remove(file))
	assert.ErrorContains(t, w.update(t.Context(), w.req.Now), "read baseline")
}
