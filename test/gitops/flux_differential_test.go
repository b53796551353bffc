package gitops

import (
	"cmp"
	"encoding/json"
	"flag"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

var (
	firstSeed = flag.Uint64("seed", 1, "first seed of the differential tests")
	seeds     = flag.Uint64("seeds", 40, "number of Kustomizations that TestFluxDifferential generates")
)

// pools are MachineDeployments by NAMESPACE/NAME.
type pools map[string]poolState

type poolState struct {
	Labels map[string]string
	Note   string
	Spec   any
	// Machine is the part of the spec whose change replaces machines.
	Machine any
}

func decodePools(t *testing.T, list string) pools {
	var decoded unstructured.UnstructuredList
	require.NoError(t, decoded.UnmarshalJSON([]byte(list)))
	out := pools{}
	for _, o := range decoded.Items {
		if o.GetDeletionTimestamp() != nil {
			continue // Only its finalizer still holds the pool.
		}
		state := poolState{Labels: o.GetLabels(), Note: o.GetAnnotations()["cluster.x-k8s.io/note"], Spec: o.Object["spec"]}
		state.Machine, _, _ = unstructured.NestedFieldNoCopy(o.Object, "spec", "template", "spec")
		delete(state.Labels, fluxPrefix+"name")
		delete(state.Labels, fluxPrefix+"namespace")
		out[o.GetNamespace()+"/"+o.GetName()] = state
	}
	return out
}

// verdicts runs a command that reports, and says what it predicts for each pool.
func (f *flux) verdicts(t *testing.T, command string) map[string]string {
	var report struct {
		Rollouts []struct{ Namespace, Name, Rolls, How string }
	}
	require.NoError(t, json.Unmarshal([]byte(f.shell(t, "kubectl rollout-pin "+command+" -o json --fail-on never")), &report))
	out := map[string]string{}
	for _, r := range report.Rollouts {
		if r.Rolls == "yes" && r.How == "Deleted" {
			r.Rolls = "deleted"
		}
		out[r.Namespace+"/"+r.Name] = r.Rolls
	}
	return out
}

// stage publishes a generated revision. The Kustomizations wait for the suspended gate,
// so each gets its new spec and its new files at once.
func (f *flux) stage(t *testing.T, edited bool) (commit string) {
	f.shell(t, "git rm -rq --ignore-unmatch .")
	files := map[string]string{"gate/README.md": "", "root/root.yaml": kustomization("root", "prune: true")}
	for i := range sweep.Size(*seeds) {
		generator{*firstSeed + i, edited, files}.generate()
	}
	for name, content := range files {
		f.write(t, name, content)
	}
	commit = f.commit(t)
	f.apply(t, files["root/root.yaml"]+kustomization("gate", "prune: true", "suspend: true"))
	f.notify(t, commit)
	f.requireReady(t, "root", commit)
	return commit
}

func (f *flux) requireReady(t *testing.T, name, commit string) {
	eventually(t, name, func() bool {
		ready := f.ready(t, name, commit)
		require.NotContains(t, []string{"BuildFailed", "ReconciliationFailed"}, ready.Reason, "%s: %s", name, ready.Message)
		return ready.Status == "True"
	})
}

// release opens the gate and returns what Flux has applied.
func (f *flux) release(t *testing.T, commit string) pools {
	f.apply(t, kustomization("gate", "prune: true"))
	for i := range sweep.Size(*seeds) {
		f.requireReady(t, generator{seed: *firstSeed + i}.name(), commit)
	}
	return decodePools(t, f.shell(t, "kubectl get machinedeployments -A -o json"))
}

// TestFluxDifferential compares what we predict for generated repositories with what
// kustomize-controller does. A failure names its seed: repeat it with -seed N -seeds 1.
func TestFluxDifferential(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "10s")
	before := f.release(t, f.stage(t, false))
	created := f.verdicts(t, "check -f root --base none")
	assert.ElementsMatch(t, slices.Collect(maps.Keys(before)), slices.Collect(maps.Keys(created)))
	rendered := decodePools(t, f.shell(t, "kubectl rollout-pin snapshot -f root -o json"))
	for name, applied := range before {
		assert.Equal(t, applied, rendered[name], name)
	}

	commit := f.stage(t, true)
	check := f.verdicts(t, "check -f . --base-ref HEAD^")
	preflight := f.verdicts(t, "preflight flux --kustomization flux-system/root")
	after := f.release(t, commit)
	counts := map[string]int{}
	for name, old := range before {
		want := "no"
		if now, exists := after[name]; !exists {
			want = "deleted"
		} else if !assert.ObjectsAreEqual(old.Machine, now.Machine) {
			want = "yes"
		}
		counts[want]++
		assert.Equal(t, want, cmp.Or(preflight[name], "no"), "preflight: %s", name)
		// Git does not show what a pool looks like that Flux has stopped updating, nor whether it is
		// protected from pruning. And check allows for orders of arrival that stage rules out.
		if check[name] == "unknown" {
			counts["unknown from git"]++
		} else {
			assert.Equal(t, want, cmp.Or(check[name], "no"), "check: %s", name)
		}
	}
	for name := range after {
		if _, existed := before[name]; !existed {
			counts["created"]++
			assert.Equal(t, "no", preflight[name], "preflight: %s is created", name)
		}
	}
	t.Logf("%d pools: %v", len(before), counts)
	assert.LessOrEqual(t, counts["unknown from git"], 1+len(before)/15)
	if sweep.Size(*seeds) >= 40 {
		assert.Positive(t, min(counts["no"], counts["yes"], counts["deleted"], counts["created"]))
	}
}
