package check

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/htmlpage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// TestCheckHTML draws changes of every kind, one of them with names that are markup.
func TestCheckHTML(t *testing.T) {
	const evil = `"<script>alert(1)</script>"`
	hostile := "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: " + evil + ", namespace: " + evil + "}\n" +
		"spec: {topology: {classRef: {name: " + evil + "}, version: " + evil + ", workers: {machineDeployments: [{name: " + evil + ", class: a}]}}}\n"
	file := filepath.Join(t.TempDir(), "evil.yaml")
	require.NoError(t, os.WriteFile(file, []byte(hostile), 0o600))
	held := casetest.Copy(t, "x-on-delete-holds-others")
	patched := casetest.Copy(t, "c01-variable-in-worker-patch")
	refused := casetest.Copy(t, "v43-skew-pinned")
	for _, c := range []struct {
		input, base string
		want        []string
	}{
		{held + "/new.yaml", held + "/base", []string{"rolls: 5 machines", "unknown", "the upgrade then stops", "rollout/stalls-behind", "spec.topology.version v1.31.4 -> v1.32.1"}},
		{patched + "/new", patched + "/base", []string{"rolls: 2 machines", `patch "worker image"`, "stays"}},
		{refused + "/new.yaml", refused + "/base", []string{"refused: nothing rolls", "then set topology.version"}},
		{file, "none", []string{"<script>alert(1)</script>"}},
	} {
		var out, errOut bytes.Buffer
		code := plugin.Main(t.Context(), []string{"kubectl-rollout_pin", "check", "-f", c.input, "--base", c.base, "-o", "html", "--fail-on", "never"}, strings.NewReader(""), &out, &errOut)
		require.Zero(t, code, errOut.String())
		p := htmlpage.Parse(t, out.Bytes())
		p.RequireSound(t)
		for _, want := range c.want {
			assert.Contains(t, htmlpage.Text(p.Root), want, c.input)
		}
	}
}

func TestCheckHTMLSendsBlockedAuthorToGuide(t *testing.T) {
	const sample = "../../../examples/drain/"
	args := []string{"check", "-f", sample + "new.yaml", "--base", sample + "base.yaml", "-o", "html"}
	assert.NotContains(t, program.Run(t, args...).Stdout, "guides/blocked.md")

	blocked := program.Run(t, append(args, "--require-approval")...)
	htmlpage.Parse(t, []byte(blocked.Stdout)).RequireSound(t)
	assert.Regexp(t, `<a href="https://[^"]+/docs/guides/blocked.md"`, blocked.Stdout)
}
