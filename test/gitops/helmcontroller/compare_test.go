package helmcontroller

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/watch"
)

// fate is the worst that happens to a pool.
type fate int

const (
	stays fate = iota
	shrinks
	rolls
	deleted
)

func (f fate) String() string { return [...]string{"stays", "shrinks", "rolls", "deleted"}[f] }

// TestHelmControllerVerdicts checks our side of the table of changes, and TestHelmControllerPools Flux's side.
func TestHelmControllerVerdicts(t *testing.T) {
	for _, c := range changes {
		t.Run(c.name, func(t *testing.T) { assert.Equal(t, c.want.String(), predict(t, c).String()) })
	}
}

func TestHelmControllerPools(t *testing.T) {
	cluster := startCluster(t)
	t.Run("the order within a Kustomization", cluster.testApplyOrder)
	for _, c := range changes {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			var worst, worstWithLateChart fate
			for _, order := range interleavings(editedParts(c)) {
				observed := cluster.observe(t, c, order)
				t.Logf("%s: %v", observed, order)
				if slices.Index(order, gitChart) <= 0 {
					worst = max(worst, observed)
				}
				worstWithLateChart = max(worstWithLateChart, observed)
			}
			assert.Equal(t, c.want.String(), worst.String())
			assert.Equal(t, max(c.want, c.ifChartIsLate).String(), worstWithLateChart.String())
		})
	}
}

// testApplyOrder confirms the order that the other tests force on the objects of one Kustomization.
func (c *cluster) testApplyOrder(t *testing.T) {
	before := repository(ociSource("hub", "1.0.0"), values("hub", "", "a: 1"), release(fromOCI, valuesFrom, web))
	d := c.deliver(t, before)
	inOrder := []<-chan watch.Event{d.watch(configMaps), d.watch(helmReleases), d.watch(ociRepositories)}
	d.arrived = merge(before, ociSource("hub", "1.1.0"), values("hub", "", "a: 2"), release(fromOCI, valuesFrom, webInZone("a")))
	d.sync()

	var versions []int
	for _, events := range inOrder {
		edited := decode(t, (<-events).Object)
		for edited.Metadata.Generation == 1 { // Only the status has changed.
			edited = decode(t, (<-events).Object)
		}
		version, err := strconv.Atoi(edited.Metadata.ResourceVersion) // One etcd numbers all writes.
		require.NoError(t, err)
		versions = append(versions, version)
	}
	assert.IsIncreasing(t, versions)
}

// partOf names what arrives at once: the chart in git, or the single object of any other file.
func partOf(file string) string {
	if strings.HasPrefix(file, gitChart) {
		return gitChart
	}
	return file
}

// editedParts returns one sequence for the chart and for each Kustomization.
func editedParts(c change) [][]string {
	byFolder := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(c.edits)) {
		if part := partOf(name); c.edits[name] != c.before[name] {
			byFolder[path.Dir(part)] = slices.Compact(append(byFolder[path.Dir(part)], part))
		}
	}
	return slices.SortedFunc(maps.Values(byFolder), slices.Compare)
}

// interleavings lists every way to merge sequences without reordering one of them.
func interleavings(sequences [][]string) (orders [][]string) {
	for i, sequence := range sequences {
		if len(sequence) == 0 {
			continue
		}
		rest := slices.Clone(sequences)
		rest[i] = sequence[1:]
		for _, order := range interleavings(rest) {
			orders = append(orders, append([]string{sequence[0]}, order...))
		}
	}
	if len(orders) == 0 {
		return [][]string{nil}
	}
	return orders
}

// observe delivers a change in one order. It watches the pool, because a deleted one can be back at once.
func (c *cluster) observe(t *testing.T, change change, order []string) (worst fate) {
	d := c.deliver(t, change.before)
	var original object
	eventually(t, func() (bool, object) {
		installed := d.list(pools)
		require.Len(t, installed, 1)
		original = installed[0]
		return len(original.Metadata.OwnerReferences) > 0, original
	})
	events := d.watch(pools)
	for _, part := range order {
		d.arrive(change.edits, part)
		d.awaitFinalizers()
	}
	d.reconcile()

	last := d.create(pools, "apiVersion: cluster.x-k8s.io/v1beta2\nkind: MachineDeployment\nmetadata: {name: last-event}")
	for event := range events {
		require.NotEqual(t, watch.Error, event.Type, "%v", event.Object)
		switch pool := decode(t, event.Object); {
		case pool.Metadata.Name == last:
			return worst
		case pool.Metadata.UID != original.Metadata.UID:
		case event.Type == watch.Deleted, pool.Metadata.DeletionTimestamp != nil:
			worst = deleted
		case !bytes.Equal(pool.Spec.Template.Spec, original.Spec.Template.Spec):
			worst = max(worst, rolls)
		case pool.Spec.Replicas < original.Spec.Replicas:
			worst = max(worst, shrinks)
		}
	}
	require.FailNow(t, "the watch of the pools ended early")
	return worst
}

// predict runs the gate on the whole commit.
func predict(t *testing.T, c change) (worst fate) {
	program, dir := builtByMake(t, "ROLLOUT_PIN_PROGRAM"), t.TempDir()
	c.before.write(t, dir)
	for _, args := range []string{"init -q -b main", "add .", "-c user.name=test -c user.email=test@example.com commit -qm base"} {
		out, err := exec.CommandContext(t.Context(), "git", append([]string{"-C", dir}, strings.Fields(args)...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	c.edits.write(t, dir)

	check := exec.CommandContext(t.Context(), program, "check", "--base-ref", "main", "--no-rollout", "-o", "json", "--source", registry+"="+published)
	check.Dir, check.Stderr = dir, t.Output()
	out, _ := check.Output() // The exit code is compared below.
	var report struct {
		Rollouts []struct {
			Rolls, How string
			ScaledDown int
		}
	}
	require.NoError(t, json.Unmarshal(out, &report))
	for _, pool := range report.Rollouts {
		switch {
		case pool.How == "Deleted":
			worst = deleted
		case pool.Rolls != "no":
			worst = max(worst, rolls)
		case pool.ScaledDown > 0:
			worst = max(worst, shrinks)
		}
	}
	wantExitCode := 0
	if worst >= rolls {
		wantExitCode = 1
	}
	assert.Equal(t, wantExitCode, check.ProcessState.ExitCode(), "%s", out)
	return worst
}

func (f files) write(t *testing.T, dir string) {
	for name, text := range f {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, path.Dir(name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
}
