package cases

import (
	"crypto/sha256"
	"flag"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
)

// All cases take too long for every commit, and a fixed sample never finds anything new. So the laws take the
// cases that a change adds or edits, and a sixteenth of the others, which the commit's hash chooses. The seed
// stays the same, so every trial is one that `make laws` runs too.

var lawsOnAllCases = flag.Bool("all-cases", false, "check the laws of the gate on all cases")

const (
	exceptionsFile = "law-exceptions.txt"
	// seedOfExceptions is the seed with which each listed case breaks its law. Another may draw other trials.
	seedOfExceptions = 1
)

// lawSelection chooses the cases for one commit.
type lawSelection struct {
	commit string
	// edited has the names of the cases that the change adds or edits.
	edited map[string]bool
}

var selectionForCheckout = sync.OnceValue(func() lawSelection { return selectionIn(root) })

func isSelectedForLaws(c casetest.Case) bool {
	return *lawsOnAllCases || selectionForCheckout().includes(c.Name)
}

func (s lawSelection) includes(name string) bool {
	const oneIn = 16
	return s.edited[name] || sha256.Sum256([]byte(s.commit + name))[0]%oneIn == 0
}

// selectionIn asks git about a folder of cases. The change is all that origin/main lacks, or else the last commit,
// and it includes uncommitted files. Outside a clone, the selection is a fixed sixteenth.
func selectionIn(cases string) lawSelection {
	git := func(args ...string) string {
		out, _ := exec.Command("git", append([]string{"-C", cases}, args...)...).Output()
		return strings.TrimSpace(string(out))
	}

	selection := lawSelection{commit: git("rev-parse", "HEAD"), edited: map[string]bool{}}
	base := git("merge-base", "HEAD", "origin/main")
	if base == "" || base == selection.commit {
		base = "HEAD^"
	}
	files := git("diff", "-z", "--name-only", "--relative", base, "--") + git("ls-files", "-z", "--others", "--exclude-standard")
	for file := range strings.SplitSeq(files, "\x00") {
		if parts := strings.Split(file, "/"); len(parts) > 2 { // The path is SUBJECT/CASE/FILE.
			selection.edited[parts[1]] = true
		}
	}
	return selection
}

// exceptionsOf returns the cases that are known to break the law of a test, with the reasons.
func exceptionsOf(t *testing.T) map[string]string {
	exceptions := map[string]string{}
	for subtest, reason := range readCaseList(t, exceptionsFile) {
		if name, isOfLaw := strings.CutPrefix(subtest, t.Name()+"/"); isOfLaw {
			exceptions[name] = reason
		}
	}
	return exceptions
}

func TestTheLawsTakeTheCasesOfAChange(t *testing.T) {
	old := revisionFiles{"cases/pools/kept/case.json": "{}", "cases/pools/edited/after/pool.yaml": "replicas: 1"}
	dir := commitAndEdit(t, old, old.with(revisionFiles{"cases/pools/edited/after/pool.yaml": "replicas: 2"}))
	git := func(args ...string) {
		out, err := exec.Command("git", append([]string{"-C", dir, "-c", "user.name=Test", "-c", "user.email=test@example.com"}, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	cases := filepath.Join(dir, "cases")

	git("update-ref", "refs/remotes/origin/main", "HEAD")
	git("commit", "-qam", "Edit a case")
	first := selectionIn(cases)
	git("commit", "-q", "--allow-empty", "-m", "Edit nothing")
	second := selectionIn(cases)
	assert.Equal(t, map[string]bool{"edited": true}, second.edited, "every commit of a branch counts")
	assert.NotEqual(t, first.commit, second.commit)

	git("update-ref", "refs/remotes/origin/main", "HEAD")
	assert.Empty(t, selectionIn(cases).edited, "on main, only the last commit counts")
}
