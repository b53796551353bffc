package controllers

import (
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var (
	seed    = flag.Uint64("seed", 1, "where random changes begin")
	changes = flag.Int("changes", 4, "how many random changes the controllers and check both judge")
	share   = flag.Int("share", 12, "of the moments and cases, try one in so many")
)

// tally counts the answers.
type tally map[rollout.Answer]int

// testChanges lets clusters live through random changes, one after the other.
func (p *plane) testChanges(t *testing.T) {
	count := tally{}
	for _, fleet := range []struct {
		name  string
		text  func(*testing.T) string
		edits []edit
	}{{"plain", shop, plainEdits}, {"topology", managedWithNames, topologyEdits}} {
		t.Run(fleet.name, func(t *testing.T) {
			objects := complete(decode(t, []byte(fleet.text(t))))
			few(objects, objects)
			w := p.world(t, clusterOf(t, objects))
			require.NoError(t, w.apply(t.Context(), objects))
			w.settle(t)
			for i := range sweep.Size(uint64(*changes) / 2) {
				r := rand.New(rand.NewPCG(*seed+i, 1))
				edited, where := draw(r, fleet.edits, objects)
				edited = complete(edited)
				t.Run(strconv.FormatUint(*seed+i, 10), func(t *testing.T) {
					if w.change(t, objects, edited, count) {
						objects = edited
					}
					if t.Failed() {
						t.Log(where)
					}
				})
			}
		})
	}
	t.Log("changes by verdict:", count)
	require.LessOrEqual(t, count[rollout.Unknown]*10, *changes, "too much is left open")
}

// managedWithNames has patches that write the names of generated templates into bootstrap
// data, as the classes of the Azure provider do.
func managedWithNames(t *testing.T) string {
	return rewrite(t, managed(t), []string{"  - name: audit\n", `  - name: template names
    definitions:
    - selector:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
        kind: KubeadmConfigTemplate
        matchResources: {machineDeploymentClass: {names: ["*"]}}
      jsonPatches:
      - op: add
        path: /spec/template/spec/preKubeadmCommands
        valueFrom: {template: '[echo {{ .builtin.machineDeployment.infrastructureRef.name }}]'}
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources: {controlPlane: true}
      jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/postKubeadmCommands
        valueFrom: {template: '[echo {{ .builtin.controlPlane.machineTemplate.infrastructureRef.name }}]'}
  - name: audit
`})
}

// change lets `check` and the controllers judge a change, and reports whether it was
// accepted.
func (w *world) change(t *testing.T, before, after []*unstructured.Unstructured, count tally) (accepted bool) {
	t.Helper()
	said := ask(t, "check", "-f", write(t, after), "--base", write(t, before), "--now", time.Now().UTC().Format(time.RFC3339), "--profile", "released", "-o", "json").said()
	for _, answer := range said {
		count[answer]++
	}
	then := w.machines(t.Context())
	if err := w.apply(t.Context(), after); err != nil {
		assert.Contains(t, slices.Collect(maps.Values(said)), rollout.Refused, "%v", err)
		require.NoError(t, w.apply(t.Context(), before))
		return false
	}
	w.settle(t)
	did := became(then, w.machines(t.Context()))
	for pool, answer := range said {
		if answer == rollout.Unknown {
			delete(did, pool)
			delete(said, pool)
		}
	}
	assert.Equal(t, did, said, "%v", w.troubles())
	return true
}

// write makes a folder of manifests.
func write(t *testing.T, objects []*unstructured.Unstructured) string {
	t.Helper()
	dir := t.TempDir()
	for i, o := range objects {
		text, err := yaml.Marshal(o.Object)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, strconv.Itoa(i)+".yaml"), text, 0o600))
	}
	return dir
}
