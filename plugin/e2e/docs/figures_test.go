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

	assertSaysf(t, page.text, "We ran the gate on %d commits", page.harmful()+page.harmless())
	assertSaysf(t, page.text, "The gate blocked all %d.", page.harmful())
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

	assertSaysf(t, readme, "We ran the gate on %d commits", page.harmful()+page.harmless())
	assertSaysf(t, readme, "all %[1]d commits that replace machines. For %[2]d of the %[1]d,", page.rolling.all, page.rolling.otherwiseBlocked)
	assertSaysf(t, readme, "Without any set-up, it blocked %s of the %d harmless commits", tableCells(t, page.text, "Without any set-up")[2], page.harmless())
	assertSaysf(t, readme, "After that set-up, the gate blocked %s", boldPercent(page.harmlessBlocked(), page.harmless()))
	assertSaysf(t, readme, "%s of the commits that have nothing to do with machines", boldPercent(page.unrelated.otherwiseBlocked, page.unrelated.all))
	assertSaysf(t, readme, "%s of the commits that concern machines", boldPercent(page.related.otherwiseBlocked, page.related.all))
}

func TestFiguresOfReadmeMatchPerformance(t *testing.T) {
	readme := fixture.Read(t, filepath.Join(top, "README.md"))
	page := fixture.Read(t, filepath.Join(top, "docs", "performance.md"))

	elapsedSeconds := func(benchmark string) float64 {
		seconds, err := strconv.ParseFloat(strings.TrimSuffix(tableCells(t, page, benchmark)[1], " s"), 64)
		require.NoError(t, err, benchmark)
		return seconds
	}
	assertSaysf(t, readme, "takes %.1f seconds for an edit of one Cluster", elapsedSeconds("`flux/one`"))
	assertSaysf(t, readme, "builds every overlay and takes %.1f seconds", elapsedSeconds("`flux/addon`"))
	assertSaysf(t, readme, "affects every Cluster takes %.1f seconds", elapsedSeconds("`flux/class`"))

	size := regexp.MustCompile(`repository of ([\d,]+) Clusters, on (\d+) cores`).FindStringSubmatch(readme)
	require.NotNil(t, size, "the README must name the numbers of Clusters and cores")
	assertSaysf(t, page, "each define %s Clusters", strings.ReplaceAll(size[1], ",", ""))
	assertSaysf(t, page, "with %s cores", size[2])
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
