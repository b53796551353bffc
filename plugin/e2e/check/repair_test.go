package check

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// edits are the files that a commit writes. An empty text removes a file or folder.
type edits map[string]string

func (e edits) and(more edits) edits {
	out := maps.Clone(e)
	maps.Copy(out, more)
	return out
}

func (e edits) write(t *testing.T) {
	t.Helper()
	for name, text := range e {
		if text == "" {
			require.NoError(t, os.RemoveAll(name))
			continue
		}
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o755))
		require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
	}
}

func runGit(t *testing.T, args ...string) string {
	t.Helper()
	identity := []string{"-c", "user.name=t", "-c", "user.email=t@example.com"}
	out, err := exec.Command("git", slices.Concat(identity, args)...).CombinedOutput()
	require.NoError(t, err, string(out))
	return strings.TrimSpace(string(out))
}

func commitEdits(t *testing.T, e edits) string {
	t.Helper()
	e.write(t)
	runGit(t, "add", "-A")
	runGit(t, "commit", "-q", "--allow-empty", "-m", "edit")
	return runGit(t, "rev-parse", "--short=8", "HEAD")
}

// enterHistory enters a new repository with some commits, and returns their ids.
func enterHistory(t *testing.T, commits ...edits) []string {
	t.Helper()
	t.Chdir(t.TempDir())
	runGit(t, "init", "-q", "-b", "main")

	var ids []string
	for _, e := range commits {
		ids = append(ids, commitEdits(t, e))
	}
	return ids
}

func poolAt(version string) string {
	return strings.NewReplacer("v1.32.0", version, "1000", "3").Replace(fixture.ZonedPool) + "a\n"
}

func listing(resources ...string) string {
	return "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [" + strings.Join(resources, ", ") + "]\n"
}

func fluxUnit(name, path, more string) string {
	return fmt.Sprintf(`apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: %s, namespace: flux-system}
spec:
  path: %s
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
%s`, name, path, more)
}

const (
	invalidYAML = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: [\n"
	account     = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: viewer, namespace: default}\n"

	poolRolls    = "rolls 3 machines in 1 pool"
	poolGoes     = "deletes 3 machines in 1 pool"
	nothingRolls = "nothing rolls"
	notEvaluated = "could not be evaluated"

	argoApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: pools, namespace: argocd}
spec:
  source: {repoURL: "https://example.com/fleet.git", path: pools}
  destination: {server: "https://kubernetes.default.svc"}
  syncPolicy: {automated: {prune: true}}
`
	patchedVersion = `  patches:
  - target: {kind: MachineDeployment}
    patch: '[{"op": "replace", "path": "/spec/template/spec/version", "value": "v1.32.5"}]'
`
)

var (
	plainFleet = edits{"pools/kustomization.yaml": listing("pool.yaml"), "pools/pool.yaml": poolAt("v1.32.0")}
	fluxFleet  = plainFleet.and(edits{
		"hub/kustomization.yaml":             listing("flux-system", "pools.yaml"),
		"hub/flux-system/kustomization.yaml": listing("sync.yaml"),
		"hub/flux-system/sync.yaml":          fluxUnit("flux-system", "./hub", ""),
		"hub/pools.yaml":                     fluxUnit("pools", "./pools", ""),
	})

	raised   = edits{"pools/pool.yaml": poolAt("v1.32.5")}
	mistyped = edits{"pools/kustomization.yaml": listing("pool.yaml", "vewer.yaml")}
	mended   = edits{"pools/kustomization.yaml": listing("pool.yaml")}

	brokenHub = edits{"hub/kustomization.yaml": "resources: [\n"}
	mendedHub = edits{"hub/kustomization.yaml": fluxFleet["hub/kustomization.yaml"]}
)

// gateBothWays returns the report of the full run, with single spaces, after it has checked that
// --changed-only agrees.
func gateBothWays(t *testing.T, code int, verdict string, flags ...string) string {
	t.Helper()
	var report string
	for _, mode := range [][]string{{"--changed-only"}, nil} {
		got := program.Run(t, slices.Concat([]string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout"}, mode, flags)...)
		report = strings.Join(strings.Fields(got.Stdout+got.Stderr), " ")
		assert.Equal(t, code, got.Code, "%v: %s", mode, report)
		assert.Contains(t, report, verdict, mode)
	}
	return report
}

func TestRepairIsComparedWithTheLastBuild(t *testing.T) {
	tests := map[string]struct {
		history []edits
		repair  edits
		// built is the index of the commit that the report names.
		built   int
		code    int
		verdict string
	}{
		"a missing file hid a new version": {
			history: []edits{fluxFleet, raised.and(mistyped)},
			repair:  mended, code: 1, verdict: poolRolls,
		},
		"invalid YAML hid a new version": {
			history: []edits{fluxFleet, {"pools/pool.yaml": poolAt("v1.32.5") + " : [\n"}},
			repair:  raised, code: 1, verdict: poolRolls,
		},
		"a later commit raised the version": {
			history: []edits{fluxFleet, {"README.md": "pools"}, mistyped, raised, {"README.md": "the pools"}},
			repair:  mended, built: 1, code: 1, verdict: poolRolls,
		},
		"the missing file is added": {
			history: []edits{fluxFleet, raised.and(mistyped)},
			repair:  edits{"pools/vewer.yaml": account}, code: 1, verdict: poolRolls,
		},
		"no controller is known": {
			history: []edits{plainFleet, raised.and(mistyped)},
			repair:  mended, code: 1, verdict: poolRolls,
		},
		"a plain file": {
			history: []edits{{"pool.yaml": poolAt("v1.32.0")}, {"pool.yaml": poolAt("v1.32.5") + " : [\n"}},
			repair:  edits{"pool.yaml": poolAt("v1.32.5")}, code: 1, verdict: poolRolls,
		},
		"one invalid file stops all of an Application": {
			history: []edits{{"app.yaml": argoApplication, "pools/pool.yaml": poolAt("v1.32.0")}, raised.and(edits{"pools/more.yaml": invalidYAML})},
			repair:  edits{"pools/more.yaml": account}, code: 1, verdict: poolRolls,
		},
		"a folder comes back with a new version": {
			history: []edits{fluxFleet, {"pools": ""}},
			repair:  plainFleet.and(raised), code: 1, verdict: poolRolls,
		},
		"nothing else changed": {
			history: []edits{fluxFleet, mistyped},
			repair:  mended, verdict: nothingRolls,
		},
		"the broken commit is reverted": {
			history: []edits{fluxFleet, raised.and(mistyped)},
			repair:  plainFleet, verdict: nothingRolls,
		},
		"the entry of a deleted pool is dropped": {
			history: []edits{
				fluxFleet.and(edits{"pools/kustomization.yaml": listing("pool.yaml", "viewer.yaml"), "pools/viewer.yaml": account}),
				{"pools/pool.yaml": ""},
			},
			repair: edits{"pools/kustomization.yaml": listing("viewer.yaml")}, code: 1, verdict: poolGoes,
		},
		"a broken unit is removed": {
			history: []edits{fluxFleet, {"pools/pool.yaml": invalidYAML}},
			repair:  edits{"pools": "", "hub/pools.yaml": "", "hub/kustomization.yaml": listing("flux-system")}, code: 1, verdict: poolGoes,
		},
		"a child kept syncing": {
			history: []edits{fluxFleet, brokenHub.and(raised)},
			repair:  mendedHub, verdict: nothingRolls,
		},
		"a child changes with the repair": {
			history: []edits{fluxFleet, brokenHub},
			repair:  mendedHub.and(raised), code: 1, verdict: poolRolls,
		},
		"a child kept its old definition": {
			history: []edits{fluxFleet, brokenHub.and(edits{"hub/pools.yaml": fluxUnit("pools", "./pools", patchedVersion)})},
			repair:  mendedHub, code: 1, verdict: poolRolls,
		},
		"a parent and its child broke together": {
			history: []edits{fluxFleet, brokenHub.and(raised).and(mistyped)},
			repair:  mendedHub.and(mended), code: 1, verdict: poolRolls,
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			ids := enterHistory(t, test.history...)
			test.repair.write(t)

			report := gateBothWays(t, test.code, test.verdict)
			assert.Contains(t, report, "the last commit in which the build worked: "+ids[test.built])
			assert.NotContains(t, report, notEvaluated)
		})
	}
}

func TestRepairFollowsFirstParents(t *testing.T) {
	ids := enterHistory(t, fluxFleet)
	runGit(t, "switch", "-q", "-c", "upgrade")
	commitEdits(t, raised) // it builds, but was never the state of main
	commitEdits(t, mistyped)
	runGit(t, "switch", "-q", "main")
	runGit(t, "merge", "-q", "--no-ff", "-m", "merge", "upgrade")
	mended.write(t)

	assert.Contains(t, gateBothWays(t, 1, poolRolls), ids[0])
}

func TestPoolOfTheLastBuildHasAPathInSARIF(t *testing.T) {
	both := edits{"pools/kustomization.yaml": listing("pool.yaml", "viewer.yaml"), "pools/viewer.yaml": account}
	enterHistory(t, fluxFleet.and(both), edits{"pools/pool.yaml": ""})
	edits{"pools/kustomization.yaml": listing("viewer.yaml")}.write(t)

	got := program.Run(t, "check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "-o", "sarif")
	assert.Regexp(t, `"uri": ?"pools/pool.yaml"`, got.Stdout)
}

func TestRepairWithoutALastBuildStaysUnknown(t *testing.T) {
	t.Run("it never built", func(t *testing.T) {
		enterHistory(t, edits{"README.md": "pools"}, fluxFleet.and(mistyped))
		mended.write(t)
		assert.Contains(t, gateBothWays(t, 1, notEvaluated), "no earlier commit was found in which the build worked")
	})

	t.Run("beyond the limit", func(t *testing.T) {
		enterHistory(t, plainFleet, mistyped)
		for range pipeline.SearchLimit - 1 {
			runGit(t, "commit", "-q", "--allow-empty", "-m", "other")
		}
		mended.write(t)
		gateBothWays(t, 0, nothingRolls)

		runGit(t, "commit", "-q", "--allow-empty", "-m", "other")
		assert.Contains(t, gateBothWays(t, 1, notEvaluated), "and in the 50 commits before it")
	})

	for _, flag := range []string{"--depth=1", "--filter=blob:none"} {
		t.Run(flag, func(t *testing.T) {
			enterHistory(t, fluxFleet, raised.and(mistyped))
			fullClone := runGit(t, "rev-parse", "--show-toplevel")
			enterClone(t, flag)
			mended.write(t)
			report := gateBothWays(t, 1, notEvaluated)
			assert.Contains(t, report, "this clone lacks the last commit in which the build worked")
			assert.Contains(t, report, ": clone with full history")

			t.Chdir(fullClone)
			mended.write(t)
			gateBothWays(t, 1, "rollout/not-allowed")
		})
	}
}

func TestRepairInACloneThatLacksADeletedFile(t *testing.T) {
	both := edits{"pools/kustomization.yaml": listing("pool.yaml", "viewer.yaml"), "pools/viewer.yaml": account}
	onlyAccount := both.and(edits{"pools/kustomization.yaml": listing("viewer.yaml")})
	deleted := edits{"pools/pool.yaml": ""}
	otherPool := edits{"other/pool.yaml": poolAt("v1.32.0")}

	for name, test := range map[string]struct{ built, broken, repair edits }{
		"its entry is dropped":        {fluxFleet, deleted, onlyAccount},
		"no controller is known":      {plainFleet, deleted, onlyAccount},
		"its folder returns":          {fluxFleet, edits{"pools": ""}, onlyAccount},
		"its entry is gone already":   {fluxFleet, deleted.and(onlyAccount).and(edits{"pools/viewer.yaml": invalidYAML}), onlyAccount},
		"it returns without the pool": {fluxFleet, deleted, edits{"pools/pool.yaml": strings.ReplaceAll(account, "viewer", "other")}},
		"its unit is removed":         {fluxFleet, deleted, edits{"pools": "", "hub/pools.yaml": "", "hub/kustomization.yaml": listing("flux-system")}},
	} {
		for _, flag := range []string{"--depth=1", "--filter=blob:none"} {
			t.Run(name+" with "+flag, func(t *testing.T) {
				enterHistory(t, test.built.and(both), test.broken)
				enterClone(t, flag)
				test.repair.write(t)
				assert.Contains(t, gateBothWays(t, 1, notEvaluated), "this clone lacks the last commit in which the build worked")
			})
		}
	}

	t.Run("an add-on without a controller passes if its files are all at hand", func(t *testing.T) {
		enterHistory(t, onlyAccount.and(otherPool), edits{"pools/viewer.yaml": invalidYAML})
		enterClone(t, "--depth=1")
		onlyAccount.write(t)
		gateBothWays(t, 0, nothingRolls)
	})
}

func TestRepairOfAUnitThatHasFailedBeyondTheLimit(t *testing.T) {
	onlyAccount := edits{"pools/kustomization.yaml": listing("viewer.yaml"), "pools/viewer.yaml": account}
	ids := enterHistory(t, fluxFleet, edits{"pools/pool.yaml": ""})
	for range pipeline.SearchLimit {
		runGit(t, "commit", "-q", "--allow-empty", "-m", "other")
	}
	onlyAccount.write(t)
	report := gateBothWays(t, 1, notEvaluated)
	assert.Contains(t, report, "name that commit with --base-ref")
	assert.NotContains(t, report, "merge what the base lacks first")

	assert.Contains(t, program.Run(t, "check", "-f", ".", "--base-ref", ids[0], "--no-rollout").Stdout, poolGoes)
	approveWorkTree(t)
	gateSince(t, "HEAD", program.ExitOK)
}

func TestRepairOfAnAddOnPassesWithFullHistory(t *testing.T) {
	addOn := edits{"pools/pool.yaml": account, "other/pool.yaml": poolAt("v1.32.0")}
	enterHistory(t, fluxFleet.and(addOn), edits{"pools/pool.yaml": invalidYAML})
	enterClone(t, "--depth=1")
	addOn.write(t)
	assert.Contains(t, gateBothWays(t, 1, notEvaluated), "clone with full history")

	runGit(t, "fetch", "-q", "--unshallow")
	gateBothWays(t, 0, nothingRolls)
}

func enterClone(t *testing.T, flag string) {
	t.Helper()
	runGit(t, "config", "uploadpack.allowFilter", "true")
	clone := t.TempDir()
	runGit(t, "clone", "-q", flag, "file://"+runGit(t, "rev-parse", "--show-toplevel"), clone)
	t.Chdir(clone)
}

func TestFileThatOnlyTheCloneLacksStaysUnknown(t *testing.T) {
	t.Run("git ignores it", func(t *testing.T) {
		enterHistory(t, plainFleet.and(edits{".gitignore": "vewer.yaml\n"}), mistyped)
		mended.write(t)
		gateBothWays(t, 1, notEvaluated)
	})

	t.Run("a submodule has it", func(t *testing.T) {
		ids := enterHistory(t, fluxFleet)
		require.NoError(t, os.Mkdir("shared", 0o755))
		runGit(t, "update-index", "--add", "--cacheinfo", "160000,"+runGit(t, "rev-parse", ids[0])+",shared")
		commitEdits(t, edits{"pools/kustomization.yaml": listing("pool.yaml", "../shared/pool.yaml")})
		mended.write(t)
		gateBothWays(t, 1, notEvaluated)
	})
}

func TestChangeThatBreaksAUnitSaysSo(t *testing.T) {
	enterHistory(t, fluxFleet)
	mistyped.write(t)
	gateBothWays(t, 2, "the change does not build")

	// Without a controller, a missing file fails the gate, and does not end the run.
	enterHistory(t, plainFleet)
	mistyped.write(t)
	gateBothWays(t, 1, "Verdict: does not build: Kustomize pools: ")
}

func TestApproveARepair(t *testing.T) {
	approve := func(t *testing.T) {
		t.Helper()
		got := program.Run(t, "approve", "-f", ".", "--base-ref", "HEAD", "--reason", "upgrade")
		require.Zero(t, got.Code, got)
	}

	t.Run("with its history", func(t *testing.T) {
		enterHistory(t, fluxFleet, raised.and(mistyped))
		mended.write(t)
		approve(t)
		gateBothWays(t, 0, poolRolls, "--require-approval")
	})

	t.Run("in a shallow clone", func(t *testing.T) {
		enterHistory(t, fluxFleet, raised.and(mistyped))
		enterClone(t, "--depth=1")
		mended.write(t)
		approve(t)

		runGit(t, "fetch", "-q", "--unshallow")
		gateBothWays(t, 0, poolRolls, "--require-approval")

		edits{"pools/pool.yaml": poolAt("v1.32.6")}.write(t)
		gateBothWays(t, 1, poolRolls, "--require-approval")
	})

	t.Run("that of a parent does not cover the files of a child", func(t *testing.T) {
		enterHistory(t, fluxFleet, edits{"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "vewer.yaml")})
		enterClone(t, "--depth=1")
		mendedHub.write(t)
		approve(t)

		runGit(t, "fetch", "-q", "--unshallow")
		raised.write(t)
		gateBothWays(t, 1, poolRolls, "--require-approval")
	})
}
