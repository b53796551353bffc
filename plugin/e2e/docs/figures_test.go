package docs

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

func TestFiguresOfReadmeMatchAccuracy(t *testing.T) {
	readme := fixture.Read(t, filepath.Join(top, "README.md"))
	page := fixture.Read(t, filepath.Join(top, "docs", "accuracy.md"))
	count := func(row string) int { return firstInteger(t, tableCells(t, page, row)[0]) }
	share := func(row string) string { return tableCells(t, page, row)[2] }

	harmful := count("Commits that replace or delete machines") + count("Commits that the cluster would refuse, or that break a build")
	harmless := count("Harmless commits that are unrelated to machines") + count("Harmless commits that are related to machines")
	assertSaysf(t, readme, "| %d that replace or delete machines, would be refused or break a build | all |", harmful)
	assertSaysf(t, readme, "| %d harmless ones, after set-up | %s |", harmless, share("With the settings and charts"))
	assertSaysf(t, readme, "| The same, without set-up or downloads | %s |", share("Without any set-up"))
}

func TestFiguresOfReadmeMatchPerformance(t *testing.T) {
	readme := fixture.Read(t, filepath.Join(top, "README.md"))
	page := fixture.Read(t, filepath.Join(top, "docs", "performance.md"))

	seconds, err := strconv.ParseFloat(strings.TrimSuffix(tableCells(t, page, "`flux/one`")[1], " s"), 64)
	require.NoError(t, err)
	assertSaysf(t, readme, "takes %.1f seconds for an edit of one Cluster", seconds)

	size := regexp.MustCompile(`repository of ([\d,]+) Clusters, on (\d+) cores`).FindStringSubmatch(readme)
	require.NotNil(t, size, "the README must name the numbers of Clusters and cores")
	assertSaysf(t, page, "each define %s Clusters", strings.ReplaceAll(size[1], ",", ""))
	assertSaysf(t, page, "with %s cores", size[2])
}

func TestSupportedVersionsAreThoseThatTestsBuild(t *testing.T) {
	readme := fixture.Read(t, filepath.Join(top, "README.md"))
	fluxGuide := fixture.Read(t, filepath.Join(top, "docs", "guides", "flux.md"))

	assertSaysf(t, readme, "| Cluster API | %s", builtVersion(t, "test", "sigs.k8s.io/cluster-api"))
	assertSaysf(t, readme, "| Argo CD | %s.", builtVersion(t, "hack/tools/argocd", "github.com/argoproj/argo-cd/v3"))
	assertSaysf(t, readme, "| Kubernetes | %s |", builtVersion(t, "hack/tools/kube", "k8s.io/kubernetes"))
	for _, page := range []string{readme, fluxGuide} {
		assertSaysf(t, page, "kustomize-controller %s", builtVersion(t, "hack/tools/flux", "github.com/fluxcd/kustomize-controller"))
		assertSaysf(t, page, "helm-controller %s", builtVersion(t, "hack/tools/helm-controller", "github.com/fluxcd/helm-controller"))
	}
}

// builtVersion returns the version of a module that the go.mod of a folder requires.
func builtVersion(t *testing.T, folder, module string) string {
	t.Helper()
	goMod := fixture.Read(t, filepath.Join(top, folder, "go.mod"))
	match := regexp.MustCompile(regexp.QuoteMeta(module) + ` (v\S+)`).FindStringSubmatch(goMod)
	require.NotNil(t, match, "%s/go.mod does not require %s", folder, module)
	return match[1]
}

// assertSaysf checks that a page contains a phrase, without printing the whole page if it does not.
func assertSaysf(t *testing.T, page, format string, args ...any) {
	t.Helper()
	phrase := fmt.Sprintf(format, args...)
	if !strings.Contains(page, phrase) {
		title, _, _ := strings.Cut(page, "\n")
		t.Errorf("the page %q must say %q", title, phrase)
	}
}

// tableCells returns the other cells of the table row whose first cell is title.
func tableCells(t *testing.T, page, title string) []string {
	t.Helper()
	row := regexp.MustCompile(`(?m)^\| ` + regexp.QuoteMeta(title) + ` \| (.*) \|$`).FindStringSubmatch(page)
	require.NotNil(t, row, "no table has the row %q", title)
	return strings.Split(row[1], " | ")
}

func firstInteger(t *testing.T, cell string) int {
	t.Helper()
	digits, _, _ := strings.Cut(cell, " ")
	n, err := strconv.Atoi(digits)
	require.NoError(t, err)
	return n
}
