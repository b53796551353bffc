package docs

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// commitCounts is a row of the first table of accuracy.md.
type commitCounts struct {
	all, right int
	// otherwiseBlocked counts the commits that the gate blocked without giving the expected answer.
	otherwiseBlocked int
}

// accuracyPage is accuracy.md with the figures from which all its other figures about commits follow.
type accuracyPage struct {
	text                                 string
	rolling, refused, unrelated, related commitCounts
}

func readAccuracyPage(t *testing.T) accuracyPage {
	t.Helper()
	text := fixture.Read(t, filepath.Join(top, "docs", "accuracy.md"))

	counts := func(title string) commitCounts {
		cells := tableCells(t, text, title)
		row := commitCounts{all: firstInteger(t, cells[0]), right: firstInteger(t, cells[1]), otherwiseBlocked: firstInteger(t, cells[2])}
		assert.Equal(t, row.all, row.right+row.otherwiseBlocked, "the row %q does not add up", title)
		return row
	}
	return accuracyPage{
		text:      text,
		rolling:   counts("Commits that replace machines"),
		refused:   counts("Commits that the cluster would refuse, or that break a build"),
		unrelated: counts("Harmless commits that are unrelated to machines"),
		related:   counts("Harmless commits that are related to machines"),
	}
}

func (p accuracyPage) harmful() int  { return p.rolling.all + p.refused.all }
func (p accuracyPage) harmless() int { return p.unrelated.all + p.related.all }

func (p accuracyPage) harmlessBlocked() int {
	return p.unrelated.otherwiseBlocked + p.related.otherwiseBlocked
}

func TestFiguresOfAccuracyFollowFromItsTable(t *testing.T) {
	page := readAccuracyPage(t)

	assertSaysf(t, page.text, "we ran the gate on %d commits", page.harmful()+page.harmless())
	assertSaysf(t, page.text, "The gate blocked all %d.", page.harmful())
	assertSaysf(t, page.text, "Of those, %d got the expected verdict.", page.rolling.right+page.refused.right)
	assertSaysf(t, page.text, "the %d harmless commits", page.harmless())
	assertSaysf(t, page.text, "the reasons for the %d commits", page.rolling.otherwiseBlocked+page.refused.otherwiseBlocked+page.harmlessBlocked())
	for _, row := range []commitCounts{page.unrelated, page.related} {
		assertSaysf(t, page.text, "| %d | %d (%s) |", row.right, row.otherwiseBlocked, boldPercent(row.otherwiseBlocked, row.all))
	}

	assert.Equal(t, []string{
		fmt.Sprintf("%d of %d", page.unrelated.otherwiseBlocked, page.unrelated.all),
		fmt.Sprintf("%d of %d", page.related.otherwiseBlocked, page.related.all),
		boldPercent(page.harmlessBlocked(), page.harmless()),
	}, tableCells(t, page.text, "With the settings and charts"))

	withoutSetUp := tableCells(t, page.text, "Without any set-up")
	blocked := firstInteger(t, withoutSetUp[0]) + firstInteger(t, withoutSetUp[1])
	assert.Equal(t, boldPercent(blocked, page.harmless()), withoutSetUp[2])
}

func TestFiguresOfReadmeMatchAccuracy(t *testing.T) {
	readme := fixture.Read(t, filepath.Join(top, "README.md"))
	page := readAccuracyPage(t)

	assertSaysf(t, readme, "| %d that replace machines, would be refused or break a build | all |", page.harmful())
	assertSaysf(t, readme, "| %d harmless ones, after set-up | %s |", page.harmless(), boldPercent(page.harmlessBlocked(), page.harmless()))
	assertSaysf(t, readme, "| The same, without set-up or downloads | %s |", tableCells(t, page.text, "Without any set-up")[2])
}

func TestFigureOfReadmeForANewRepositoryMatchesAccuracy(t *testing.T) {
	readme := fixture.Read(t, filepath.Join(top, "README.md"))
	page := fixture.Read(t, filepath.Join(top, "docs", "accuracy.md"))

	match := regexp.MustCompile(`In (\w+) repositories, the generated CI job blocked (\d+) of (\d+) commits`).FindStringSubmatch(page)
	require.NotNil(t, match, "accuracy.md has no figure for a new repository")
	repositories, blocked, all := match[1], firstInteger(t, match[2]), firstInteger(t, match[3])

	assertSaysf(t, page, "of %d commits (%s)", all, boldPercent(blocked, all))
	assertSaysf(t, readme, "| %d that are unrelated to machines, in %s repositories, after set-up | %s |", all, repositories, boldPercent(blocked, all))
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

	assertSaysf(t, readme, "| Cluster API | %s,", builtVersion(t, "controllers", "sigs.k8s.io/cluster-api"))
	assertSaysf(t, readme, "| Argo CD | %s.", builtVersion(t, "argocd", "github.com/argoproj/argo-cd/v3"))
	assertSaysf(t, readme, "| Kubernetes | %s |", builtVersion(t, "kube", "k8s.io/kubernetes"))
	for _, page := range []string{readme, fluxGuide} {
		assertSaysf(t, page, "kustomize-controller %s", builtVersion(t, "flux", "github.com/fluxcd/kustomize-controller"))
		assertSaysf(t, page, "helm-controller %s", builtVersion(t, "helm-controller", "github.com/fluxcd/helm-controller"))
	}
}

// builtVersion returns the version of a module that the go.mod of a folder below hack requires.
func builtVersion(t *testing.T, folder, module string) string {
	t.Helper()
	goMod := fixture.Read(t, filepath.Join(top, "hack", folder, "go.mod"))
	match := regexp.MustCompile(regexp.QuoteMeta(module) + ` (v\S+)`).FindStringSubmatch(goMod)
	require.NotNil(t, match, "hack/%s/go.mod does not require %s", folder, module)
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

func boldPercent(part, whole int) string {
	return fmt.Sprintf("**%.0f %%**", 100*float64(part)/float64(whole))
}
