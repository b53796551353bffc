package main

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// history creates the clones. v1.9.1 is on a release branch, as in most providers.
const history = `
git init -q -b main example+provider && cd example+provider
commit() { echo "$2" >>"$1" && git add . && git -c user.name=test -c user.email=test@example.com commit -qm "$2"; }
commit webhook.go "Add the webhook" && git tag v1.9.0
git checkout -qb release-1.9 && commit README.md "Backport a fix" && git tag v1.9.1 && git checkout -q main
commit webhook.go "Allow another region" && git tag v1.10.0-rc.1
commit README.md "Edit the README" && git tag v1.10.0
git clone -q --mirror . ../example+mirror
git clone -q --branch v1.9.0 . ../example+checkout
git clone -q --bare . ../example+behind && git -C ../example+behind update-ref HEAD v1.9.0
git clone -q --depth 1 "file://$PWD" ../example+shallow
`

func TestReport(t *testing.T) {
	setUp := exec.Command("bash", "-ec", history)
	setUp.Dir = t.TempDir()
	if out, err := setUp.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	source := func(name, revision, file string) citation {
		return citation{Repository: "example/" + name, Revision: revision, Files: []string{file}}
	}
	release := func(tag string) citation {
		return citation{Repository: "example/provider", Revision: tag, kind: reviewedRelease}
	}

	for name, row := range map[string]struct {
		cited    citation
		wantCode int
		wantText string
	}{
		"a cited file changed": {source("provider", "v1.9.0", "webhook.go"), exitChanged, "Allow another region\n  releases: v1.9.1 v1.10.0\n"},
		"a mirror":             {source("mirror", "v1.9.0", "webhook.go"), exitChanged, "Allow another region"},
		"an old checkout":      {source("checkout", "v1.9.0", "webhook.go"), exitChanged, "Allow another region"},
		"an outdated branch":   {source("behind", "v1.10.0", "webhook.go"), exitIncomplete, "ends before the revision"},
		"a release branch":     {source("provider", "v1.9.1", "webhook.go"), exitChanged, "releases: v1.10.0\n"},
		"between releases":     {source("provider", "main~", "webhook.go"), exitChanged, "releases: v1.10.0\n"},
		"the newest revision":  {source("provider", "v1.10.0", "webhook.go"), exitUnchanged, "1 current"},
		"a newer release":      {release("v1.9.1"), exitChanged, "releases: v1.10.0\n"},
		"the newest release":   {release("v1.10.0"), exitUnchanged, "1 current"},
		"a missing release":    {release("v2.0.0"), exitIncomplete, "lacks the revision v2.0.0"},
		"a missing clone":      {source("other", "v1.9.0", "webhook.go"), exitIncomplete, "there is no clone"},
		"a missing revision":   {source("provider", "1a2b3c4", "webhook.go"), exitIncomplete, "lacks the revision 1a2b3c4"},
		"a mistyped path":      {source("provider", "v1.9.0", "webhooks.go"), exitIncomplete, "has no path webhooks.go"},
		"a shallow clone":      {source("shallow", "v1.10.0", "webhook.go"), exitIncomplete, "is shallow"},
	} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			code := report(&out, []citation{row.cited}, setUp.Dir)

			if code != row.wantCode || !strings.Contains(out.String(), row.wantText) {
				t.Errorf("want exit code %d and %q, got %d:\n%s", row.wantCode, row.wantText, code, &out)
			}
			if strings.Contains(out.String(), "Edit the README") {
				t.Errorf("a commit to a file that is not cited is listed:\n%s", &out)
			}
		})
	}
}

func TestReadsOurCitations(t *testing.T) {
	citations, err := readCitations(os.DirFS("../.."))
	if err != nil {
		t.Fatal(err)
	}
	for _, cited := range citations {
		if cited.Repository == "" || cited.Revision == "" || cited.kind == sourceCode && len(cited.Files) == 0 {
			t.Errorf("incomplete citation: %+v", cited)
		}
	}
	citing, err := exec.Command("git", "-C", "../..", "grep", "-lE", "^(sources|  reviewed):", "--", "internal/model/*.yaml", ownSources).Output()
	if err != nil {
		t.Fatal(err)
	}
	for file := range strings.FieldsSeq(string(citing)) {
		if !slices.ContainsFunc(citations, func(cited citation) bool { return cited.citedIn == file }) {
			t.Errorf("no citation of %s was read", file)
		}
	}
}
