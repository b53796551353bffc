package check

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// onlyApprovalFile returns the path of the one approval file in a folder.
func onlyApprovalFile(t *testing.T, dir string) string {
	t.Helper()
	names, err := filepath.Glob(dir + "/*.yaml")
	require.NoError(t, err)
	require.Len(t, names, 1)
	return names[0]
}

var emptyThePool = textEdit{"replicas: 3", "replicas: 0"}

func TestRevertedApprovalStaysUsedUp(t *testing.T) {
	for name, afterRevert := range map[string]func(t *testing.T, file string) (newFile string){
		"nothing else happens": func(_ *testing.T, file string) string { return file },
		"the file is renamed twice": func(t *testing.T, file string) string {
			runGit(t, "mv", file, "rollout-approvals/first.yaml")
			commitEdits(t, nil)
			runGit(t, "mv", "rollout-approvals/first.yaml", "rollout-approvals/second.yaml")
			return "rollout-approvals/second.yaml"
		},
		"the folder is moved": func(t *testing.T, file string) string {
			runGit(t, "mv", "rollout-approvals", "reviewed")
			edits{".rollout-pin.yaml": "gateScaleDown: true\napprovalsDir: reviewed\n"}.write(t)
			return "reviewed/" + filepath.Base(file)
		},
		"both commits lie behind a second parent": func(t *testing.T, file string) string {
			runGit(t, "checkout", "-qb", "topic", "HEAD~2")
			runGit(t, "merge", "--no-ff", "--no-edit", "main")
			return file
		},
		"only a merge commit had the approval": func(t *testing.T, file string) string {
			merge := runGit(t, "commit-tree", "-m", "merge", "-p", "HEAD~2", "-p", "HEAD~3", "HEAD~1^{tree}")
			runGit(t, "reset", "--soft", merge)
			return file
		},
		"600 commits edit other approval files": func(t *testing.T, file string) string {
			var stream strings.Builder
			parent := "from main^0\n"
			for i := range 600 {
				fmt.Fprintf(&stream, "commit refs/heads/main\ncommitter t <t@example.com> now\ndata 0\n%s", parent)
				fmt.Fprintf(&stream, "M 644 inline rollout-approvals/approval-other-00000000.yaml\ndata 3\n%03d\n", i)
				parent = ""
			}
			importer := exec.Command("git", "fast-import", "--date-format=now")
			importer.Stdin = strings.NewReader(stream.String())
			require.NoError(t, importer.Run())
			return file
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterManifests(t, orchardWithKey)
			moreCores.merge(t)
			emptyThePool.merge(t)
			file := onlyApprovalFile(t, "rollout-approvals")
			used := fixture.Read(t, file)
			runGit(t, "revert", "--no-edit", "HEAD")
			file = afterRevert(t, file)
			commitEdits(t, nil)

			emptyThePool.write(t)
			edits{file: used}.write(t)
			assert.Contains(t, gateSince(t, "HEAD", 1), "for an earlier change")
			approveWorkTree(t)
			gateSince(t, "HEAD", 0)
		})
	}
}

func TestRevertedDeletionNeedsANewApproval(t *testing.T) {
	enterManifests(t, orchardWithKey)
	moreCores.merge(t)
	textEdit{strings.NewReplacer(moreCores...).Replace(orchardPool), ""}.merge(t)
	runGit(t, "revert", "--no-edit", "HEAD")
	runGit(t, "revert", "--no-edit", "HEAD")
	assert.Contains(t, gateSince(t, "HEAD~1", 1), "for an earlier change")
}

func TestApprovalStaysUsedUpWhenManyCommitsAreRepeated(t *testing.T) {
	start := enterManifests(t, orchardWithKey)
	moreCores.merge(t)
	for i := range 10 {
		textEdit{fmt.Sprint("cores: ", 8+i), fmt.Sprint("cores: ", 9+i)}.merge(t)
	}
	approved := start + ".." + runGit(t, "rev-parse", "HEAD")
	runGit(t, "revert", "--no-edit", approved)
	runGit(t, "cherry-pick", approved)
	assert.Contains(t, gateSince(t, "HEAD~1", 1), "for an earlier change")
}

func TestApprovalAfterARevert(t *testing.T) {
	enter := func(t *testing.T) {
		enterManifests(t, orchardWithKey)
		moreCores.merge(t)
		emptyThePool.merge(t)
		runGit(t, "revert", "--no-edit", "HEAD")
	}
	evenMoreCores := textEdit{"cores: 8", "cores: 16"}

	t.Run("gets a new generation", func(t *testing.T) {
		enter(t)
		evenMoreCores.merge(t)
		assert.Contains(t, fixture.Read(t, onlyApprovalFile(t, "rollout-approvals")), "generation: 3")
		gateSince(t, "HEAD~2", 0)
	})
	t.Run("gets a new generation from a digest", func(t *testing.T) {
		enter(t)
		approveSomeDigest(t, onlyApprovalFile(t, "rollout-approvals"))
		assert.Contains(t, fixture.Read(t, onlyApprovalFile(t, "rollout-approvals")), "generation: 3")
	})
	t.Run("counts if it is made in a shallow clone", func(t *testing.T) {
		enter(t)
		clone := t.TempDir()
		runGit(t, "clone", "-q", "--no-local", "--depth=1", ".", clone)
		t.Chdir(clone)
		evenMoreCores.merge(t)
		runGit(t, "fetch", "-q", "--unshallow")
		gateSince(t, "HEAD~1", 0)
	})
}

// approveSomeDigest runs the command of a preflight for the first pool in an approval file.
func approveSomeDigest(t *testing.T, file string) {
	t.Helper()
	pool := regexp.MustCompile(`subject: (.*)`).FindStringSubmatch(fixture.Read(t, file))[1]
	got := program.Run(t, "approve", pool+"@"+strings.Repeat("a", 32), "--reason", "drift")
	require.Zero(t, got.Code, got.Stderr)
}

func TestApprovalKeepsItsSize(t *testing.T) {
	installer := fixture.Read(t, "../../../testdata/cases/check-nodepool/installer-approval-a/before/install.yaml")
	start := enterManifests(t, orchardWithKey+"---\n"+installer)
	textEdit{"MIRROR=a", "MIRROR=b"}.merge(t)
	moreCores.merge(t)
	file := onlyApprovalFile(t, "rollout-approvals")
	lines := strings.Count(fixture.Read(t, file), "\n")
	for i := range 18 {
		textEdit{fmt.Sprint("cores: ", 8+i), fmt.Sprint("cores: ", 9+i)}.merge(t)
		require.Equal(t, lines, strings.Count(fixture.Read(t, file), "\n"))
	}

	// A file that has grown still counts, and shrinks although there is nothing to approve.
	small := fixture.Read(t, file)
	inherited := regexp.MustCompile(`.* of generation 1\n.*\n`).FindString(small)
	require.NotEmpty(t, inherited)
	commitEdits(t, edits{file: strings.Replace(small, inherited, strings.Repeat(inherited, 6561), 1)})
	gateSince(t, start, 0)
	approveWorkTree(t)
	assert.Equal(t, small, fixture.Read(t, file))
}

func TestApproveKeepsTheApprovalOfAnotherManagementCluster(t *testing.T) {
	cluster := func(name, version string) edits {
		return edits{
			"clusters/" + name + "/pool.yaml": strings.Replace(meadowPool, "v1.32.0", version, 1),
			"clusters/" + name + "/sync.yaml": `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 5m, path: clusters/` + name + `, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`,
		}
	}
	enter := func(t *testing.T) {
		enterHistory(t, cluster("east", "v1.32.0").and(cluster("west", "v1.32.0")))
		cluster("east", "v1.32.1").write(t)
		require.Contains(t, approveWorkTree(t), " in clusters/east")
	}

	t.Run("the stored entry names no cluster", func(t *testing.T) {
		enter(t)
		removeFromApprovals(t, `.*target: .*\n`)
		cluster("west", "v1.32.2").write(t)
		approveWorkTree(t)
		gateSince(t, "HEAD", 0)
	})
	t.Run("the new entry names no cluster", func(t *testing.T) {
		enter(t)
		approveSomeDigest(t, onlyApprovalFile(t, "rollout-approvals"))
		gateSince(t, "HEAD", 0)
	})
}
