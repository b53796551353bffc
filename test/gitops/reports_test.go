package gitops

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// reportCRDs are folders with the CRDs of both APIs that take policy reports, as their
// releases have them. Modules hold them, of which no code is used.
func reportCRDs(t *testing.T) []string {
	t.Helper()
	return []string{
		inModule(t, "github.com/kyverno/kyverno@v1.13.4", "config/crds/policyreport"),
		inModule(t, "github.com/openreports/reports-api@v0.2.1", "config/crd"),
	}
}

// inModule returns a path in a Go module, which it downloads if necessary.
func inModule(t *testing.T, module, name string) string {
	t.Helper()
	text, err := exec.CommandContext(t.Context(), "go", "mod", "download", "-json", module).Output()
	var found struct{ Dir, Error string }
	require.NoError(t, json.Unmarshal(text, &found), "%s: %v", module, err)
	require.Empty(t, found.Error)
	return filepath.Join(found.Dir, filepath.FromSlash(name))
}

// testReports applies the reports of the sample, which has findings of every kind. The
// API server refuses fields and words that the API does not know.
func testReports(t *testing.T, p *plane) {
	namespaces := regexp.MustCompile(`(?m)^  namespace: (\S+)$`)
	for format, resource := range map[string]string{"policyreport": "policyreports.wgpolicyk8s.io", "openreports": "reports.openreports.io"} {
		report := p.run(t, "", p.program, "explain", "--demo", "--fail-on", "never", "-o", format)
		for _, found := range namespaces.FindAllStringSubmatch(report, -1) {
			p.run(t, "apiVersion: v1\nkind: Namespace\nmetadata: {name: "+found[1]+"}\n", p.kubectl, "apply", "-f", "-")
		}
		p.run(t, report, p.kubectl, "apply", "--server-side", "--validate=strict", "--field-manager=rollout-pin", "-f", "-")
		var got struct {
			Summary struct{ Fail, Warn, Error int }
		}
		require.NoError(t, json.Unmarshal([]byte(p.run(t, "", p.kubectl, "get", resource, "-n", namespace, "rollout-pin-explain", "-o", "json")), &got))
		require.Equal(t, 1, got.Summary.Fail)
		require.Positive(t, got.Summary.Warn)
		require.Positive(t, got.Summary.Error, "what was not evaluated is no pass")
		p.run(t, report, p.kubectl, "delete", "-f", "-")
	}
}
