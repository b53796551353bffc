package docs

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// printedLink has a page below docs and its anchor. Hints write MANUAL for that folder, and Go code
// may append the anchor, as in FileURL("docs/ci.md") + "#hypershift".
var printedLink = regexp.MustCompile(`(?:[ "(]docs|/blob/main/docs|MANUAL)/((?:guides/|tutorials/|rules/)?[\w-]+\.md)(?:(?:"\) ?\+ ?")?#([\w-]+))?`)

// A binary can link to the manual on main, so a page that it names must stay for good.
func TestPrintedLinksResolve(t *testing.T) {
	// The work tree stands for the next release. Go's cache would not notice that HEAD has moved.
	t.Run(project.Development, func(t *testing.T) { assertSourceLinksResolve(t, "--untracked") })

	for _, build := range project.Releases {
		t.Run(build.Version, func(t *testing.T) {
			if exec.Command("git", "cat-file", "-e", build.Commit).Run() != nil {
				realtest.Skip(t, "history", "the clone lacks "+build.Commit+": run git fetch --unshallow")
			}

			// Reports make the link to a rule's page from its id.
			rulePages := strings.Fields(gitOutput(t, "ls-tree", "-r", "--name-only", build.Commit, "docs/rules"))
			require.NotEmpty(t, rulePages)
			for _, page := range rulePages {
				assert.FileExists(t, filepath.Join(top, page))
			}

			assertSourceLinksResolve(t, build.Commit)
		})
	}
}

// assertSourceLinksResolve reads the source of a commit, or with --untracked that of the work tree.
func assertSourceLinksResolve(t *testing.T, revision string) {
	t.Helper()
	source := gitOutput(t, "grep", "-hIF", "-e", ".md", revision, "--",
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
