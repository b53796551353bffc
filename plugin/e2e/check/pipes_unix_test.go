//go:build unix

package check

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// pipeWith returns the name that a shell gives to <(echo TEXT).
func pipeWith(t *testing.T, text string) string {
	t.Helper()
	r, w, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { r.Close() })
	fmt.Fprintln(w, text)
	require.NoError(t, w.Close())
	return fmt.Sprintf("/dev/fd/%d", r.Fd())
}

func TestBothRevisionsGetAPipedFile(t *testing.T) {
	for _, tc := range []struct{ flag, piped, poolName string }{
		{flag: "--values", piped: "name: web", poolName: "{{ .Values.name | default `pool` }}"},
		{
			flag:     "--lookup",
			piped:    "{apiVersion: v1, kind: ConfigMap, metadata: {name: site, namespace: fleet}, data: {name: web}}",
			poolName: "{{ (lookup `v1` `ConfigMap` `fleet` `site`).data.name }}",
		},
	} {
		t.Run(tc.flag, func(t *testing.T) {
			t.Chdir(t.TempDir())
			fixture.Unpack(t, ".", "-- chart/Chart.yaml --\n{apiVersion: v2, name: pools, version: 1.0.0}\n"+
				"-- chart/templates/pool.yaml --\n"+sourcePool(tc.poolName, "v1.33.1"))
			fixture.CommitOnMain(t, ".")
			replacement{"chart/templates/pool.yaml", "v1.33.1", "v1.33.2"}.write(t)

			got := program.RunPiped(t, "", "check -f chart --base-ref main --no-rollout "+tc.flag+" "+pipeWith(t, tc.piped))

			assert.Contains(t, got.Stderr, "needs an approval: rolls fleet/web (3)", got)
		})
	}
}

func TestBothRevisionsGetPipedVariables(t *testing.T) {
	t.Chdir(t.TempDir())
	edits{"pool.yaml": sourcePool("web", "${VERSION:=v1.33.2}")}.write(t)
	fixture.CommitOnMain(t, ".")
	edits{"pool.yaml": sourcePool("web", "v1.33.2")}.write(t)

	got := program.RunPiped(t, "", "check -f . --base-ref main --no-rollout --set-from "+pipeWith(t, "VERSION=v1.33.1"))

	assert.Contains(t, got.Stderr, "needs an approval: rolls fleet/web (3)", got)
}
