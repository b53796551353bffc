package cli

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// TestAFixThatWorsensIsNotWritten: the flags of the provider are what rolls this
// scale set for a new version too, so that switching them off would end upgrades.
// What else can be repaired is.
func TestAFixThatWorsensIsNotWritten(t *testing.T) {
	i := slices.IndexFunc(catalog.Rules(), func(m model.Meta) bool { return m.ID == "module/azure-features" })
	files := catalog.Rules()[i].Fails.Files
	require.Contains(t, files, "  sensitive = true\n")
	files = strings.Replace(files, "  sensitive = true\n", "", 1)
	for _, c := range []struct {
		name, old, new string
		fixed          bool
	}{
		{"another way to roll", "", "", true},
		{"no other way to roll", "-${substr(sha256(jsonencode(var.kubernetes_version)), 0, 8)}", "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			fixture.Unpack(t, dir, textedit.First(files, c.old, c.new))
			before, err := os.ReadFile(filepath.Join(dir, "module", "main.tf"))
			require.NoError(t, err)
			t.Chdir(dir)
			var stdout, stderr bytes.Buffer
			code := plugin.Main(context.Background(), []string{"kubectl-rollout_pin", "lint", "module", "--fix"}, strings.NewReader(""), &stdout, &stderr)
			after, err := os.ReadFile("module/main.tf")
			require.NoError(t, err)
			assert.NotContains(t, stdout.String(), "input/sensitive")
			if c.fixed {
				assert.Equal(t, program.ExitOK, code, stdout.String())
				assert.NotEqual(t, string(before), string(after))
				return
			}
			assert.Equal(t, program.ExitFindings, code)
			assert.Equal(t, string(before), string(after))
			assert.Contains(t, stderr.String(), "module/azure-features for azurerm_linux_virtual_machine_scale_set.set is not fixed, because that would lead to pool/version-no-roll")
			assert.Contains(t, stdout.String(), "module/azure-features")
		})
	}
}

// TestFixesOfOneModuleDoNotHangOnAnother: what two modules share is repaired for
// both, and what only one of them has does not keep the other as it is.
func TestFixesOfOneModuleDoNotHangOnAnother(t *testing.T) {
	i := slices.IndexFunc(catalog.Rules(), func(m model.Meta) bool { return m.ID == "module/azure-features" })
	files := strings.Replace(catalog.Rules()[i].Fails.Files, "  sensitive = true\n", "", 1)
	dir := t.TempDir()
	fixture.Unpack(t, dir, strings.ReplaceAll(files, "-- module/", "-- good/"))
	fixture.Unpack(t, dir, strings.ReplaceAll(strings.Replace(files, "-${substr(sha256(jsonencode(var.kubernetes_version)), 0, 8)}", "", 1), "-- module/", "-- bad/"))
	t.Chdir(dir)
	var stdout, stderr bytes.Buffer
	plugin.Main(context.Background(), []string{"kubectl-rollout_pin", "lint", ".", "good", "--recursive", "--fix"}, strings.NewReader(""), &stdout, &stderr)
	assert.NotContains(t, stdout.String(), "input/sensitive")
	assert.Contains(t, stdout.String(), "error  module/azure-features  bad/main.tf")
	assert.NotContains(t, stdout.String(), "error  module/azure-features  good/main.tf")
	assert.Equal(t, 1, strings.Count(stderr.String(), "is not fixed"), stderr.String())
}
