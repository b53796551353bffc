package controllers

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/reapply"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// testGate runs the gate against every step of a rollout, as a preflight does when other commits arrive.
func (p *plane) testGate(t *testing.T) {
	for _, c := range []struct {
		name   string
		fleet  func(*testing.T) string
		change []string
	}{
		{name: "rollout", fleet: shop, change: slices.Concat(newImage, newPlane)},
		{name: "ClusterClass upgrade", fleet: managed, change: newTopology},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			before := complete(decode(t, []byte(c.fleet(t))))
			w := p.world(t, clusterOf(t, before))
			require.NoError(t, w.apply(t.Context(), before))
			w.settle(t)
			old := w.machines(t.Context())

			applied := rewrite(t, c.fleet(t), c.change)
			require.NoError(t, w.apply(t.Context(), complete(decode(t, []byte(applied)))))
			steps := 0
			w.until(t, func() bool {
				steps++
				t.Log("step", steps)
				w.checkGate(t, applied)
				require.False(t, t.Failed(), "at step %d", steps)
				return false
			})
			for pool, answer := range became(old, w.machines(t.Context())) {
				require.Equal(t, rollout.Yes, answer, pool)
			}
		})
	}
}

// anotherImage gives the workers of shop or managed an image that no test applies.
var anotherImage = strings.NewReplacer("name: shop-md-1\n", "name: shop-md-7\n", "name: shop-md-2\n", "name: shop-md-7\n", "value: base\n", "value: hardened\n")

// checkGate asserts that the applied manifests, a scale-up and a pause pass now, and that a new image does not.
func (w *world) checkGate(t *testing.T, applied string) {
	t.Helper()
	objects := func(text string) []reapply.Object {
		var out []reapply.Object
		for _, o := range complete(decode(t, []byte(text))) {
			o.SetNamespace(w.namespace)
			out = append(out, o.Object)
		}
		return out
	}
	rolling := objects(anotherImage.Replace(applied))
	if strings.Contains(applied, "defer-upgrade") || strings.Contains(applied, "hold-upgrade") {
		rolling = nil // No edit reaches a pool that is held behind.
	}

	dump := filepath.Join(t.TempDir(), "dump.json")
	require.NoError(t, os.WriteFile(dump, w.dump(t), 0o600))
	gate := reapply.Gate{Main: plugin.Main, Args: []string{"--base", dump, "--profile", "released"}}
	gate.AssertLaw(t, objects(applied), rolling)
}
