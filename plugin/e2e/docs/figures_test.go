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
	const count, blocked, lacksCopy = 0, 2, 3
	sum := func(column int, rows ...string) (total int) {
		for _, row := range rows {
			total += firstInteger(t, tableCells(t, page, row)[column])
		}
		return total
	}
	harmful := []string{"Commits that replace or delete machines", "Commits that the cluster would refuse, or that do not build"}
	harmless := []string{"Harmless commits that are unrelated to machines", "Harmless commits that are related to machines"}

	judged := sum(count, harmless...) - sum(lacksCopy, harmless...)
	share := fmt.Sprintf("**%.0f %%**", 100*float64(sum(blocked, harmless...))/float64(judged))
	require.Equal(t, share, tableCells(t, page, "The generated job")[2])
	assertSaysf(t, readme, "| %d that replace or delete machines, would be refused or do not build | all |", sum(count, harmful...))
	assertSaysf(t, readme, "| %d harmless ones | %s |", judged, share)
	assertSaysf(t, readme, "leaves out %d harmless commits", sum(lacksCopy, harmless...))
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
