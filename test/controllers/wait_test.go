package controllers

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

var waits = flag.Int("waits", 4, "how many random edits wait follows")

// editsInLife is how many edits one cluster goes through.
const editsInLife = 10

// editKind makes the possible edits of one kind. The number gives them values that are new.
type editKind struct {
	name  string
	edits func(n uint64, cluster *unstructured.Unstructured) []edit
}

const workers = "spec.topology.workers.machineDeployments"

func one(format string, n uint64) []any { return texts(fmt.Sprintf(format, n)) }

func entries(cluster *unstructured.Unstructured) []any {
	list, _, _ := unstructured.NestedSlice(cluster.Object, "spec", "topology", "workers", "machineDeployments")
	return list
}

// topologyKinds come in turn, so that a pool is added before one is deleted.
var topologyKinds = []editKind{
	{"template", func(n uint64, _ *unstructured.Unstructured) []edit {
		return []edit{
			{"DockerMachineTemplate/general-gpu", "spec.template.spec.customImage", one("gpu:%d-new", n)},
			{"DockerMachineTemplate/general-cp", "spec.template.spec.customImage", one("cp:%d-new", n)},
			{"KubeadmConfigTemplate/general-worker", "spec.template.spec.postKubeadmCommands", []any{one("echo %d", n)}},
		}
	}},
	{"class patch", func(n uint64, _ *unstructured.Unstructured) []edit {
		return []edit{
			{"ClusterClass/general", "spec.patches.[0].definitions.[0].jsonPatches.[0].valueFrom.template", one("{{ .registry }}/node-%d:{{ .image }}", n)},
			{"ClusterClass/general", "spec.patches.[0].enabledIf", texts("false")},
			{"ClusterClass/general", "spec.patches.[audit].enabledIf", texts("false")},
			{"ClusterClass/general", "spec.workers.machineDeployments.[0].failureDomain", one("zone-%d", n)},
		}
	}},
	{"new pool", func(n uint64, cluster *unstructured.Unstructured) []edit {
		entry := map[string]any{"class": "default-worker", "name": fmt.Sprint("extra-", n), "replicas": int64(1)}
		return []edit{{"Cluster/c1", workers, []any{append(entries(cluster), entry)}}}
	}},
	{"no effect", func(n uint64, _ *unstructured.Unstructured) []edit {
		return []edit{
			{"ClusterClass/general", "spec.patches.[0].description", one("note %d", n)},
			{"ClusterClass/general", "spec.variables.[auditDays].schema.openAPIV3Schema.description", one("note %d", n)},
			{"Cluster/c1", "spec.topology.controlPlane.metadata.labels.team", one("team-%d", n)},
		}
	}},
	{"deletion", func(_ uint64, cluster *unstructured.Unstructured) []edit {
		list := entries(cluster)
		return []edit{{"Cluster/c1", workers, []any{list[:max(1, len(list)-1)]}}}
	}},
	{"version", func(n uint64, _ *unstructured.Unstructured) []edit {
		return []edit{{"Cluster/c1", "spec.topology.version", one("v1.31.%d", n+10)}}
	}},
	{"scaling", func(_ uint64, cluster *unstructured.Unstructured) []edit {
		replicas, _, _ := unstructured.NestedInt64(entries(cluster)[0].(map[string]any), "replicas")
		return []edit{{"Cluster/c1", workers + ".[0].replicas", []any{replicas%2 + 1}}}
	}},
}

var plainKinds = []editKind{
	{"template", func(n uint64, _ *unstructured.Unstructured) []edit {
		return []edit{
			{"MachineDeployment/shop-md-0", image, one("shop-md-new-%d", n)},
			{"KubeadmControlPlane/shop-cp", "spec.machineTemplate.spec.infrastructureRef.name", one("shop-cp-new-%d", n)},
			{"KubeadmControlPlane/shop-cp", "spec.kubeadmConfigSpec.preKubeadmCommands", []any{one("echo %d", n)}},
		}
	}},
	{"version", func(n uint64, _ *unstructured.Unstructured) []edit {
		return []edit{{"KubeadmControlPlane/shop-cp", "spec.version", one("v1.32.%d", n+10)}}
	}},
	{"any", func(uint64, *unstructured.Unstructured) []edit { return plainEdits[:9] }},
}

func (w *world) wait(t *testing.T, args ...string) *waittest.Run {
	t.Helper()
	args = append([]string{"wait", "-n", w.namespace, "--interval", "100ms"}, args...)
	return waittest.Start(t, plugin.Main, &waittest.Cluster{URL: w.server, Transport: w.memory, Lockstep: true, Clock: w.clock}, args...)
}

func (p *plane) testWait(t *testing.T) {
	t.Parallel()
	t.Run("blocked drain", p.testBlockedDrain)
	t.Run("repair", p.testRepair)
	edits := sweep.Size(*waits)
	for first := 0; first < edits; first += editsInLife {
		t.Run(strconv.FormatUint(*seed+uint64(first), 10), func(t *testing.T) {
			t.Parallel()
			text, kinds := managedWithNames(t), topologyKinds
			if first/editsInLife%5 == 4 {
				text, kinds = shop(t), plainKinds
			}
			objects := complete(decode(t, []byte(text)))
			few(objects, objects)
			name := clusterOf(t, objects)
			w := p.world(t, name)
			require.NoError(t, w.apply(t.Context(), objects))
			w.follow(t, w.wait(t, "cluster/"+name, "--timeout", "0"))
			dir := t.TempDir()
			w.commit(t, dir, objects)
			for i := first; i < min(first+editsInLife, edits); i++ {
				n := *seed + uint64(i)
				kind := kinds[n%uint64(len(kinds))]
				cluster := objects[slices.IndexFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetKind() == "Cluster" })]
				edited, where := draw(rand.New(rand.NewPCG(n, 3)), kind.edits(n, cluster), objects)
				objects = complete(edited)
				t.Logf("seed %d, %s: %v", n, kind.name, where)
				w.commit(t, dir, objects)
				byChange := w.wait(t, "-f", dir, "--base-ref", "HEAD^", "--timeout", "0")
				byChange.Running() // it reads the cluster before the change is applied
				require.NoError(t, w.apply(t.Context(), objects))
				w.follow(t, byChange, w.wait(t, "cluster/"+name, "--timeout", "0"))
			}
		})
	}
}

// commit records the objects as the next revision of a repository.
func (w *world) commit(t *testing.T, dir string, objects []*unstructured.Unstructured) {
	var stream []byte
	for _, o := range objects {
		o = o.DeepCopy()
		o.SetNamespace(w.namespace)
		text, err := yaml.Marshal(o.Object)
		require.NoError(t, err)
		stream = fmt.Appendf(stream, "---\n%s", text)
	}
	require.NoError(t, os.WriteFile(filepath.Join(dir, "cluster.yaml"), stream, 0o600))
	(&fleet{dir: dir, bin: t.TempDir()}).shell(t, "git init -q; git add -A; git commit --allow-empty -m edit")
}

// follow takes runs of wait that began before any controller has acted, and lets those go on one
// at a time. When a run succeeds, the machines must be ready, and be those that stay.
func (w *world) follow(t *testing.T, runs ...*waittest.Run) {
	t.Helper()
	before := w.readiness(t)
	atExit := map[*waittest.Run]map[string]bool{}
	pause := func() {
		for _, run := range runs {
			if atExit[run] == nil && !run.Running() {
				atExit[run] = w.readiness(t)
			}
		}
	}
	pause()
	for round, busy := 0, true; busy; round++ {
		require.Less(t, round, 200, "the controllers do not come to rest: %v", w.troubles())
		require.NoError(t, w.step(t.Context(), w.namespace))
		busy = false
		for _, l := range slices.Concat(w.loops, w.owners) {
			acted := w.turn(t.Context(), l)
			busy = busy || acted
			// An edit is passed on in the first rounds, where every state can look like the end.
			if acted && round < 2 {
				pause()
			}
		}
		if round >= 2 {
			w.clock.Advance(time.Second) // From now on, a pool that stays Healthy may count as done.
		}
		pause()
	}
	after, kept := w.readiness(t), 0
	for _, run := range runs {
		require.NotNil(t, atExit[run], "the controllers are at rest, and wait is not:\n%s", run.Output())
		run.Exits(0)
		require.Empty(t, run.Warnings())
		require.Equal(t, after, atExit[run], "wait succeeded early:\n%s", run.Output())
	}
	for name, ready := range after {
		require.True(t, ready, "%s is not ready:\n%s", name, runs[0].Output())
		if before[name] {
			kept++
		}
	}
	t.Logf("machines: %d before, %d after, %d kept", len(before), len(after), kept)
}

// readiness has every Machine, with whether it is ready.
func (w *world) readiness(t *testing.T) map[string]bool {
	out := map[string]bool{}
	for _, o := range w.list(t.Context(), &clusterv1.MachineList{}) {
		m := o.(*clusterv1.Machine)
		out[m.Name] = m.DeletionTimestamp.IsZero() && conditions.IsTrue(m, clusterv1.MachineReadyCondition)
	}
	return out
}

// settledShop is a running cluster without a topology, with a function that edits its text.
func (p *plane) settledShop(t *testing.T) (*world, func(change ...string)) {
	w := p.world(t, "shop")
	apply := func(change ...string) {
		objects := complete(decode(t, []byte(rewrite(t, shop(t), change))))
		few(objects, objects)
		require.NoError(t, w.apply(t.Context(), objects))
	}
	apply()
	w.settle(t)
	return w, apply
}

// age moves what Machines report an hour into the past, instead of waiting out the limits.
func (w *world) age(t *testing.T) {
	then := metav1.NewTime(w.clock.Now().Add(-time.Hour))
	for _, o := range w.list(t.Context(), &clusterv1.MachineList{}) {
		m := o.(*clusterv1.Machine)
		old := m.DeepCopy()
		for i := range m.Status.Conditions {
			m.Status.Conditions[i].LastTransitionTime = then
		}
		older := m.GetV1Beta1Conditions()
		for i := range older {
			older[i].LastTransitionTime = then
		}
		if m.Status.Deletion != nil {
			m.Status.Deletion.NodeDrainStartTime = then
		}
		require.NoError(t, w.plane.client.Status().Patch(t.Context(), m, client.MergeFrom(old)))
	}
}

func (p *plane) testBlockedDrain(t *testing.T) {
	t.Parallel()
	w, apply := p.settledShop(t)
	protectWorkers(t, w)
	apply(newImage...)
	run := w.wait(t, "md/shop-md-0")
	w.settle(t)
	w.age(t)
	require.True(t, run.Running(), run.Output())
	w.clock.Advance(30 * time.Second) // This is the grace period of a failure.
	run.Exits(1)
	require.Regexp(t, `shop-md-0 Stuck(?s:.*)Pods? default/shop-shop-md-0-`, run.Output())
}

// testRepair edits a Stuck pool. Its old failure must not count.
func (p *plane) testRepair(t *testing.T) {
	t.Parallel()
	w, apply := p.settledShop(t)
	w.broken = "failed to launch: no host has room for the machine"
	apply(newImage...)
	w.settle(t)
	w.giveUp(t)
	w.age(t)
	stuck := w.wait(t, "--timeout", "1ms")
	stuck.Exits(1)
	require.Contains(t, stuck.Output(), w.broken)

	w.broken = ""
	apply(newImage[0], "name: shop-md-3\n")
	w.wait(t, "--timeout", "1ms").Exits(3)
	w.follow(t, w.wait(t, "--timeout", "0"))
}
