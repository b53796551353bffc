package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// The baseline fingerprint of a gate finding covers the reason for a pool's rollout, or the digest
// that an approval of a unit stores. If this test fails after you have reworded a reason, read
// wording.Reason. Change a recorded fingerprint only if the case or its verdict has changed.
func TestStoredKeys(t *testing.T) {
	sweep.WholeInCI(t)
	for _, line := range lines(t, "testdata/stored-keys.txt") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		run, recorded, _ := strings.Cut(line, " => ")
		dir, args, _ := strings.Cut(run, " ")

		t.Run(dir, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			enterCase(t, filepath.Join(root, "testdata", "cases", dir))

			assert.ElementsMatch(t, strings.Fields(recorded), gateFingerprints(t, strings.Fields(args)))
		})
	}
}

// gateFingerprints returns what a baseline stores for the findings that an approval would resolve.
func gateFingerprints(t *testing.T, args []string) []string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "baseline.yaml")
	got := program.Run(t, append(args, "--no-rollout", "--write-baseline", file)...)

	text, err := os.ReadFile(file)
	require.NoError(t, err, got.Stderr)

	var baseline struct{ Entries []suppress.BaselineEntry }
	require.NoError(t, yaml.Unmarshal(text, &baseline))

	var fingerprints []string
	for _, entry := range baseline.Entries {
		if gate.Approvable(entry.Rule) {
			fingerprints = append(fingerprints, entry.Fingerprint)
		}
	}
	return fingerprints
}
