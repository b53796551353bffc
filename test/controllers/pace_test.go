package controllers

import (
	"cmp"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// pacedPool is a pool on one side of a change. Its rollingUpdate is YAML, and empty for the default strategy.
type pacedPool struct {
	replicas      int
	rollingUpdate string
}

// pacedRollout is a change that gives a pool another machine template.
type pacedRollout struct {
	name          string
	file          string
	controlPlane  bool
	before, after pacedPool
	// slowerThanAllowed is true if check also allows for a strategy that does not apply in this order of events.
	slowerThanAllowed bool
}

// pacedRollouts begins with those of the default run. `make controllers` plays all.
var pacedRollouts = []pacedRollout{
	{name: "a surge and an unavailable machine", before: pacedPool{4, "{maxSurge: 2, maxUnavailable: 1}"}},
	{name: "the change lets all machines go", before: pacedPool{2, ""}, after: pacedPool{2, "{maxUnavailable: 100%}"}},
	{name: "the change removes the strategy", before: pacedPool{2, "{maxUnavailable: 100%}"}, after: pacedPool{2, ""}},
	{name: "percentages that round to zero", before: pacedPool{2, "{maxSurge: 0, maxUnavailable: 10%}"}},

	{name: "a surge of the whole pool", before: pacedPool{3, "{maxSurge: 100%}"}},
	{name: "a lower size", before: pacedPool{5, "{maxUnavailable: 1}"}, after: pacedPool{3, "{maxUnavailable: 1}"}},
	{name: "a higher size", before: pacedPool{3, "{maxUnavailable: 2}"}, after: pacedPool{4, "{maxUnavailable: 2}"}},
	{name: "a control plane", controlPlane: true, before: pacedPool{3, ""}},
	{name: "a control plane without surge", controlPlane: true, before: pacedPool{3, "{maxSurge: 0}"}},
	{
		name: "the change removes the strategy from a topology", file: "testdata/class-v1beta2.yaml",
		before: pacedPool{3, "{maxUnavailable: 2}"}, after: pacedPool{3, ""}, slowerThanAllowed: true,
	},
}

// testPace holds the field pace to what the controllers do. A hook holds each old Machine before its drain, and
// one is released whenever the controllers rest, so that they take as many as the strategy allows.
func (p *plane) testPace(t *testing.T) {
	played := pacedRollouts
	if *share > 1 {
		played = played[:4]
	}
	for _, c := range played {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			c.after = cmp.Or(c.after, c.before)
			before := c.manifests(t, c.before, "small")
			after := c.manifests(t, c.after, "large")
			said := c.verdict(t, before, after)

			w := p.world(t, "shop")
			w.applyAndSettle(t, before)
			for _, m := range c.machines(t, w) {
				w.setDrainHook(t, m, `"test"`)
			}
			mostDeleting, fewestAvailable := c.play(t, w, after)
			t.Logf("at most %d machines were in deletion, and at least %d available", mostDeleting, fewestAvailable)

			if shrinks := c.after.replicas < c.before.replicas; shrinks {
				assert.Zero(t, said.Pace.AtOnce)
			} else {
				assert.LessOrEqual(t, mostDeleting, said.Pace.AtOnce)
			}

			if c.controlPlane {
				assert.Nil(t, said.Pace.Unavailable)
				return
			}
			require.NotNil(t, said.Pace.Unavailable)
			if floor := c.after.replicas - *said.Pace.Unavailable; c.slowerThanAllowed {
				assert.GreaterOrEqual(t, fewestAvailable, floor)
			} else {
				assert.Equal(t, floor, fewestAvailable)
			}
		})
	}
}

const pacedTemplates = `---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerClusterTemplate
metadata: {name: general}
spec: {template: {spec: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: small}
spec: {template: {spec: {customImage: small}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: large}
spec: {template: {spec: {customImage: large}}}
`

// manifests gives the pool of the test a size, a strategy and a machine template. The other pool has one machine.
func (c pacedRollout) manifests(t *testing.T, pool pacedPool, template string) string {
	t.Helper()
	text, err := os.ReadFile(cmp.Or(c.file, "testdata/plain-v1beta2.yaml"))
	require.NoError(t, err)

	tested, other, indent := "workers", "control plane", "\n  "
	if c.controlPlane {
		tested, other = other, tested
	}
	if c.file != "" {
		indent = "\n        "
	}
	fields := "replicas: " + strconv.Itoa(pool.replicas)
	if pool.rollingUpdate != "" {
		fields += indent + "rollout: {strategy: {type: RollingUpdate, rollingUpdate: " + pool.rollingUpdate + "}}"
	}
	return rewrite(t, string(text), []string{
		"replicas: 2 # " + tested, fields,
		"replicas: 2 # " + other, "replicas: 1",
		"name: small} # " + tested, "name: " + template + "}",
	}) + pacedTemplates
}

// verdict returns what check says about the pool that rolls.
func (c pacedRollout) verdict(t *testing.T, before, after string) rollout.Rollout {
	t.Helper()
	folder := func(text string) string { return write(t, complete(decode(t, []byte(text)))) }
	said := ask(t, "check", "-f", folder(after), "--base", folder(before), "-o", "json").Rollouts
	i := slices.IndexFunc(said, func(r rollout.Rollout) bool { return r.IsControlPlane() == c.controlPlane })
	require.NotEqual(t, -1, i)
	require.Equal(t, rollout.Yes, said[i].Rolls)
	return said[i]
}

// play applies the change, and releases the held Machines one by one until none is left.
func (c pacedRollout) play(t *testing.T, w *world, after string) (mostDeleting, fewestAvailable int) {
	t.Helper()
	fewestAvailable = c.before.replicas
	require.NoError(t, w.apply(t.Context(), complete(decode(t, []byte(after)))))
	for {
		var machines, deleting []*clusterv1.Machine
		w.until(t, func() bool {
			machines = c.machines(t, w)
			deleting = lists.Filter(machines, func(m *clusterv1.Machine) bool { return !m.DeletionTimestamp.IsZero() })
			mostDeleting = max(mostDeleting, len(deleting))
			fewestAvailable = min(fewestAvailable, len(lists.Filter(machines, isAvailable)))
			return false
		})
		if !slices.ContainsFunc(machines, func(m *clusterv1.Machine) bool { return m.Annotations[drainHook] != "" }) {
			return mostDeleting, fewestAvailable
		}
		require.NotEmpty(t, deleting, "the rollout hangs: %v", w.troubles())
		w.setDrainHook(t, deleting[0], "null")
	}
}

func isAvailable(m *clusterv1.Machine) bool {
	return m.DeletionTimestamp.IsZero() && conditions.IsTrue(m, clusterv1.MachineAvailableCondition)
}

func (c pacedRollout) machines(t *testing.T, w *world) []*clusterv1.Machine {
	t.Helper()
	var machines []*clusterv1.Machine
	for _, o := range w.list(t.Context(), &clusterv1.MachineList{}) {
		if m := o.(*clusterv1.Machine); util.IsControlPlaneMachine(m) == c.controlPlane {
			machines = append(machines, m)
		}
	}
	return machines
}

const drainHook = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/pace"

// setDrainHook sets the hook's annotation to a JSON value, of which null removes it.
func (w *world) setDrainHook(t *testing.T, m *clusterv1.Machine, value string) {
	t.Helper()
	patch := `{"metadata": {"annotations": {"` + drainHook + `": ` + value + `}}}`
	require.NoError(t, w.plane.client.Patch(t.Context(), m, client.RawPatch(types.MergePatchType, []byte(patch))))
}
