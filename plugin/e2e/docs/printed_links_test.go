package docs

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// printedLink has a page below docs and its anchor. Hints write MANUAL for that folder, and Go code
// may append the anchor, as in FileURL("docs/ci.md") + "#hypershift".
var printedLink = regexp.MustCompile(`(?:[ "(]docs|/blob/main/docs|MANUAL)/((?:guides/|tutorials/|rules/)?[\w-]+\.md)(?:(?:"\) ?\+ ?")?#([\w-]+))?`)

func TestPrintedLinksResolve(t *testing.T) {
	source := gitOutput(t, "grep", "-hIF", "-e", ".md", "--untracked", "--",
		"checks", "gitops", "internal", "plugin", ":!*_test.go", ":!*/testdata/*", ":!*/e2e/*")
	for line := range strings.Lines(source) {
		if !strings.HasPrefix(strings.TrimSpace(line), "//") {
			assertLinksResolve(t, line)
		}
	}
}

func assertLinksResolve(t *testing.T, line string) {
	t.Helper()
	for _, link := range printedLink.FindAllStringSubmatch(line, -1) {
		page := filepath.Join(top, "docs", link[1])
		anchor := link[2]
		if assert.FileExists(t, page, line) && anchor != "" {
			assert.Contains(t, headingAnchors(fixture.Read(t, page)), anchor, line)
		}
	}
}

func gitOutput(t *testing.T, args ...string) string {
	t.Helper()
	cmd := exec.Command("git", args...)
	cmd.Dir = top
	out, err := cmd.Output()
	require.NoError(t, err, "git %v", args)
	return string(out)
}
