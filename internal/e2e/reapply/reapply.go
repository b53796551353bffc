// Package reapply tests a law that holds whatever a cluster is doing: the gate passes the manifests that
// are already applied, a scale-up and a pause, and blocks an edit that replaces machines.
package reapply

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Object is a Kubernetes object as unstructured data.
type Object = map[string]any

// Gate runs `check --require-approval` against one state of a cluster.
type Gate struct {
	// Main is the program's entry point.
	Main func(ctx context.Context, args []string, in io.Reader, out, errOut io.Writer) int
	// Args name the base, and describe the cluster.
	Args []string
}

// Error is a finding that fails the gate.
type Error struct{ Rule, Severity, Message string }

// Errors returns what blocks the manifests.
func (g Gate) Errors(t *testing.T, manifests []Object) []Error {
	t.Helper()
	args := slices.Concat([]string{"kubectl-rollout_pin", "check", "-f", Write(t, manifests), "--require-approval", "-o", "json"}, g.Args)
	var out, errOut bytes.Buffer
	code := g.Main(t.Context(), args, bytes.NewReader(nil), &out, &errOut)
	require.Less(t, code, 2, errOut.String())

	var report struct{ Findings []Error }
	require.NoError(t, json.Unmarshal(out.Bytes(), &report))
	if code == 0 {
		return nil
	}
	found := slices.DeleteFunc(report.Findings, func(f Error) bool { return f.Severity != "error" })
	require.NotEmpty(t, found, "the gate fails without an error: %s", &errOut)
	return found
}

// AssertLaw checks the law. rolling are the applied manifests with an edit that replaces machines, or nil.
func (g Gate) AssertLaw(t *testing.T, applied, rolling []Object) {
	t.Helper()
	if !assert.Empty(t, g.Errors(t, applied), "the applied manifests are blocked") {
		return
	}
	assert.Empty(t, g.Errors(t, scaledUp(t, applied)), "a scale-up is blocked")
	assert.Empty(t, g.Errors(t, paused(t, applied)), "a pause is blocked")
	if rolling != nil {
		found := g.Errors(t, rolling)
		asksForApproval := func(e Error) bool { return e.Rule == "rollout/not-allowed" || e.Rule == "rollout/not-known" }
		assert.True(t, slices.ContainsFunc(found, asksForApproval), "a new rollout needs no approval: %v", found)
	}
}

// Write saves objects to a temporary file, and returns its path.
func Write(t *testing.T, objects []Object) string {
	t.Helper()
	var stream []byte
	for _, o := range objects {
		text, err := json.Marshal(o)
		require.NoError(t, err)
		stream = fmt.Appendf(stream, "---\n%s\n", text)
	}
	path := filepath.Join(t.TempDir(), "objects.yaml")
	require.NoError(t, os.WriteFile(path, stream, 0o600))
	return path
}
