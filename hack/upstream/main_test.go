package main

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

// history creates the clones. v1.9.1 is on a release branch, as in most providers.
const history = `
git init -q -b main example+provider && cd example+provider
commit() { git add . && git -c user.name=test -c user.email=test@example.com commit -qm "$1"; }
mkdir crds
cat >crds/pool.yaml <<END
spec:
  names: {kind: Pool}
  versions:
  - {name: v1, served: true, schema: {openAPIV3Schema: {properties: {spec: {properties: {size: {type: integer}}}}}}}
END
cat >webhook.go <<END
package webhook
func Validate() bool { return region() == "a" }
func region() string { return "a" }
func Describe() string { return "first" }
func Stable() int { return 1 /* one */ }
func Moved() {}
END
commit "Add the webhook" && git tag v1.9.0
git checkout -qb release-1.9 && echo fix >README.md && commit "Backport a fix" && git tag v1.9.1 && git checkout -q main
edit() { sed "$2" "$1" >edited && mv edited "$1" && commit "$3"; }
edit webhook.go 's/return "a"/return "b"/' "Allow another region" && git tag v1.10.0-rc.1
edit webhook.go 's/first/second/; s/one/1/' "Edit a description and a comment"
edit webhook.go '/Moved/d' "Move a function"
edit crds/pool.yaml 's/type: integer/default: 3/' "Add a default" && git tag v1.10.0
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
	source := func(name, revision, function string) citation {
		return citation{Repository: "example/" + name, Revision: revision, Functions: map[string][]string{"webhook.go": {function}}}
	}
	crds := func(revision, kind string) citation {
		return citation{Repository: "example/provider", Revision: revision, CRDs: []string{"crds"}, describedKinds: []string{kind}}
	}
	release := func(tag string) citation {
		return citation{Repository: "example/provider", Revision: tag, kind: reviewedRelease}
	}

	for name, row := range map[string]struct {
		cited    citation
		wantCode int
		wantText string
	}{
		"a called function changed": {source("provider", "v1.9.0", "Validate"), exitChanged, "Allow another region"},
		"a mirror":                  {source("mirror", "v1.9.0", "Validate"), exitChanged, "Allow another region"},
		"an old checkout":           {source("checkout", "v1.9.0", "Validate"), exitChanged, "Allow another region"},
		"an outdated branch":        {source("behind", "v1.10.0", "Validate"), exitIncomplete, "ends before the revision"},
		"a release branch":          {source("provider", "v1.9.1", "Validate"), exitChanged, "Allow another region"},
		"only a comment changed":    {source("provider", "v1.9.0", "Stable"), exitUnchanged, "1 current"},
		"a function is gone":        {source("provider", "v1.9.0", "Moved"), exitChanged, "Move a function"},
		"a new default":             {crds("v1.9.0", "Pool"), exitChanged, "+ Pool v1 spec.size defaults to 3\n"},
		"the same CRDs":             {crds("v1.10.0", "Pool"), exitUnchanged, "1 current"},
		"no CRD of our kinds":       {crds("v1.9.0", "Other"), exitIncomplete, "has no CRD of a described kind"},
		"the newest revision":       {source("provider", "v1.10.0", "Validate"), exitUnchanged, "1 current"},
		"a newer release":           {release("v1.9.1"), exitChanged, "  v1.10.0\n"},
		"the newest release":        {release("v1.10.0"), exitUnchanged, "1 current"},
		"a missing release":         {release("v2.0.0"), exitIncomplete, "lacks the revision v2.0.0"},
		"a missing clone":           {source("other", "v1.9.0", "Validate"), exitIncomplete, "there is no clone"},
		"a missing revision":        {source("provider", "1a2b3c4", "Validate"), exitIncomplete, "lacks the revision 1a2b3c4"},
		"a mistyped function":       {source("provider", "v1.9.0", "Valid"), exitIncomplete, "has no function Valid"},
		"a shallow clone":           {source("shallow", "v1.10.0", "Validate"), exitIncomplete, "is shallow"},
	} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			code := report(&out, []citation{row.cited}, setUp.Dir)

			if code != row.wantCode || !strings.Contains(out.String(), row.wantText) {
				t.Errorf("want exit code %d and %q, got %d:\n%s", row.wantCode, row.wantText, code, &out)
			}
			if strings.Contains(out.String(), "Edit a description") {
				t.Errorf("a commit to a function that is not cited is listed:\n%s", &out)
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
		if cited.Repository == "" || cited.Revision == "" || cited.kind == sourceCode && len(cited.Functions)+len(cited.CRDs) == 0 {
			t.Errorf("incomplete citation: %+v", cited)
		}
	}
	worktree.Track(t, "internal/model")
	citing, err := exec.Command("git", "-C", "../..", "grep", "-lE", "^  reviewed:", "--", "internal/model/*.yaml").Output()
	if err != nil {
		t.Fatal(err)
	}
	for file := range strings.FieldsSeq(string(citing)) {
		if !slices.ContainsFunc(citations, func(cited citation) bool { return cited.citedIn == file }) {
			t.Errorf("no citation of %s was read", file)
		}
	}
}
