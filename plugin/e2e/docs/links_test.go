package docs

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

// TestIndexListsEveryPage also keeps the site's navigation whole, which is made from the index.
func TestIndexListsEveryPage(t *testing.T) {
	index := fixture.Read(t, filepath.Join(top, "docs", "README.md"))
	for _, page := range manualPages(t) {
		if filepath.Base(page) == "README.md" {
			continue
		}
		link := strings.TrimPrefix(page, "docs/")
		if parent, found := parentOf(page); found {
			pageOrSection := regexp.MustCompile(regexp.QuoteMeta(link) + `[)#]`)
			assert.True(t, pageOrSection.MatchString(fixture.Read(t, filepath.Join(top, parent))), "%s must link to %s", parent, page)
			continue
		}
		row := regexp.MustCompile(`(?m)^\| \[[^\]]+\]\(` + regexp.QuoteMeta(link) + `\)`)
		assert.True(t, row.MatchString(index), "add a row for %s to docs/README.md", page)
	}
}

// parentOf returns the page that leads to a page which the index does not list.
func parentOf(page string) (parent string, found bool) {
	folder := path.Dir(page)
	return folder + ".md", slices.Contains([]string{"docs/reference", "docs/providers", "docs/limits"}, folder)
}

var (
	relativeLink    = regexp.MustCompile(`\]\(([^)#:]*)(?:#([^)]*))?\)`)
	markdownHeading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInAnchor     = regexp.MustCompile(`[^\w -]`)
)

// TestLinksOfDocs checks that linked files and headings exist.
func TestLinksOfDocs(t *testing.T) {
	besideCode := contributorPages(t)
	for _, page := range append(manualPages(t), besideCode...) {
		file := filepath.Join(top, page)
		for _, link := range relativeLink.FindAllStringSubmatch(fixture.Read(t, file), -1) {
			target := file
			if link[1] != "" {
				target = filepath.Join(filepath.Dir(file), link[1])
			}

			_, err := os.Stat(target)
			if assert.NoError(t, err, page) && link[2] != "" {
				assert.Contains(t, headingAnchors(fixture.Read(t, target)), link[2], "%s links to %s", page, link[1])
			}
		}
	}
}

// Earlier releases print this address.
func TestTheOldAddressOfStandingPermissionsStays(t *testing.T) {
	assert.Contains(t, fixture.Read(t, filepath.Join(top, "docs", "approvals.md")), "<a id=\"exempt-test-clusters\"></a>\n\n## Standing permissions\n")
}

// The site's search does not find the README of a package, so text for users must not be there.
func TestPagesForUsersLinkToNoPackage(t *testing.T) {
	packageReadme := regexp.MustCompile(`^(internal|plugin)/(.*/)?README\.md$`)
	allowedSections := []string{"add-a-provider", "add-an-advisory", "time-left"}

	for _, page := range manualPages(t) {
		for _, link := range relativeLink.FindAllStringSubmatch(fixture.Read(t, filepath.Join(top, page)), -1) {
			target := path.Join(path.Dir(page), link[1])
			if !strings.Contains(target, "/testdata/") && !slices.Contains(allowedSections, link[2]) {
				assert.NotRegexp(t, packageReadme, target, "%s: move the linked text below docs", page)
			}
		}
	}
}

// headingAnchors lists the anchors that GitHub gives to the headings of a page.
func headingAnchors(text string) []string {
	var anchors []string
	for _, m := range markdownHeading.FindAllStringSubmatch(text, -1) {
		anchors = append(anchors, strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return anchors
}

// contributorPages lists CONTRIBUTING.md and ARCHITECTURE.md, and the READMEs beside the code to which they lead.
func contributorPages(t *testing.T) []string {
	t.Helper()
	pages := []string{"CONTRIBUTING.md", "ARCHITECTURE.md"}
	for i := 0; i < len(pages); i++ {
		for _, link := range relativeLink.FindAllStringSubmatch(fixture.Read(t, filepath.Join(top, pages[i])), -1) {
			page := filepath.Join(filepath.Dir(pages[i]), link[1])
			if filepath.Base(page) == "README.md" && !slices.Contains(pages, page) {
				pages = append(pages, page)
			}
		}
	}
	return pages
}
