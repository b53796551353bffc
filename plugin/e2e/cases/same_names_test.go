package cases

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// These tests give two management clusters objects of the same names. Nothing that is accepted for one
// may change the answer for the other. The folder dev sorts before prod, and test after it.

const ignoreSandboxes = "ignore:\n- {rule: 'rollout/*', object: {labels: {env: sandbox}}, reason: sandboxes may roll}\n"

// fluxClusters returns a repository with a Flux installation and a file of manifests for each folder.
func fluxClusters(manifestsByFolder map[string]string) fileSet {
	files := fileSet{".rollout-pin.yaml": ignoreSandboxes}
	for folder, manifests := range manifestsByFolder {
		files[folder+"/objects.yaml"] = manifests
		files[folder+"/flux-system/sync.yaml"] = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {url: "https://git.example.com/fleet"}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: flux-system, namespace: flux-system}
spec: {path: ./` + folder + `, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
`
	}
	return files
}

// asSandbox suppresses the gate's findings about each object, with a label and with annotations.
func asSandbox(t *testing.T, manifests string) string {
	return rewriteObjects(t, manifests, func(object *yaml.Node) {
		set(object, "sandbox", "metadata", "labels", "env")
		for _, key := range []string{"ignore.rollout.not-allowed", "ignore.rollout.not-known", "allow-rollout"} {
			set(object, "it is a sandbox", "metadata", "annotations", "rollout-pin.dev/"+key)
		}
	})
}

// gateFailures returns the rule and the object of each unsuppressed error by which the gate fails.
func gateFailures(t *testing.T, dir string, flags ...string) []string {
	got, err := pool.run(request{Dir: dir, Args: slices.Concat([]string{"check", "--no-rollout", "-o", "json"}, againstRevision, flags)})
	require.NoError(t, err)
	var report struct {
		Findings []struct {
			Rule, Subject string
			Object        struct{ Kind, Name string }
			Suppressed    *struct{}
		}
	}
	require.NoError(t, json.Unmarshal(got.Stdout, &report), "%s", got.Stderr)

	var failures []string
	for _, f := range report.Findings {
		if f.Suppressed == nil && (f.Rule == "rollout/not-allowed" || f.Rule == "rollout/not-known") {
			assert.Equal(t, 1, got.Code)
			failures = append(failures, strings.Join([]string{f.Rule, f.Object.Kind, f.Object.Name, f.Subject}, " "))
		}
	}
	return failures
}

// writtenBaseline returns the path of a baseline that accepts the change in a repository.
func writtenBaseline(t *testing.T, dir string, flags ...string) string {
	baseline := filepath.Join(t.TempDir(), "baseline.yaml")
	gateFailures(t, dir, append(flags, "--write-baseline", baseline)...)
	return baseline
}

// writtenApprovals returns the files that approve the change in a repository.
func writtenApprovals(t *testing.T, dir string) fileSet {
	_, err := pool.run(request{Dir: dir, Args: append([]string{"approve", "--reason", "tested"}, againstRevision...)})
	require.NoError(t, err)
	files := readFiles(t, dir)
	maps.DeleteFunc(files, func(name, _ string) bool { return !strings.HasPrefix(name, "rollout-approvals/") })
	return files
}

// assertOtherClusterHasNoSay changes prod, beside an unchanged folder that has accepted the same change in every way.
func assertOtherClusterHasNoSay(t *testing.T, before, after string, want []string) {
	for other, flag := range map[string]string{"dev": "--changed-only", "test": "--changed-only=false"} {
		repository := func(inProd, inOther string) fileSet {
			return fluxClusters(map[string]string{"prod": inProd, other: inOther})
		}

		otherChanges := commitAndEdit(t, repository(before, before), repository(before, after))
		baseline := writtenBaseline(t, otherChanges, flag)
		assert.Empty(t, gateFailures(t, otherChanges, "--baseline", baseline), "the baseline of %s counts there", other)

		sandbox := asSandbox(t, before)
		head := repository(after, sandbox)
		maps.Copy(head, writtenApprovals(t, otherChanges))
		prodChanges := commitAndEdit(t, repository(before, sandbox), head)
		assert.Equal(t, want, gateFailures(t, prodChanges, "--baseline", baseline), "beside %s", other)
		assert.Equal(t, want, gateFailures(t, prodChanges, "--baseline", baseline, "--changed-only"), "beside %s, with --changed-only", other)
	}
}

func failuresInProdAlone(t *testing.T, before, after string) []string {
	return gateFailures(t, commitAndEdit(t, fluxClusters(map[string]string{"prod": before}), fluxClusters(map[string]string{"prod": after})))
}

func TestACopyInAnotherClusterChangesNoVerdict(t *testing.T) {
	all := shuffledCases(t, 50, func(c casetest.Case) bool { return c.Command() == "check" && c.Has("base.yaml") && c.Has("new.yaml") })

	tried := 0
	for _, c := range all {
		files := readFiles(t, c.Dir)
		before, after := files["base.yaml"], files["new.yaml"]
		if plainDocuments([]byte(before)) == nil || plainDocuments([]byte(after)) == nil || strings.Contains(before, "status:") {
			continue
		}
		// This case edits a ConfigMap and drops its only NodePool. A ConfigMap counts as node content if a NodePool
		// of any management cluster uses its name, so the copy adds an unknown verdict to the deletion.
		if c.Name == "live-unlisted-pools-a" {
			continue
		}
		want := failuresInProdAlone(t, before, after)
		if len(want) == 0 {
			continue
		}

		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			assertOtherClusterHasNoSay(t, before, after, want)
		})
		if tried++; tried == sweep.Size(*samples) {
			break
		}
	}
	require.NotZero(t, tried)
}

func remoteRelease(instanceType string) string {
	return `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: pools, namespace: fleet}
spec:
  chart: {spec: {chart: pools, version: 1.0.0, sourceRef: {kind: HelmRepository, name: platform}}}
  values: {instanceType: ` + instanceType + "}\n"
}

func TestEachClusterAcceptsItsOwnChange(t *testing.T) {
	for _, tc := range []struct{ name, before, after string }{
		{"a pool rolls", deliveredPool("web", "small"), deliveredPool("web", "large")},
		{"a pool is deleted", deliveredPool("web", "small") + "---\n" + deliveredPool("db", "small"), deliveredPool("db", "small")},
		{"a release is not rendered", remoteRelease("small"), remoteRelease("large")},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			want := failuresInProdAlone(t, tc.before, tc.after)
			require.Len(t, want, 1)
			assertOtherClusterHasNoSay(t, tc.before, tc.after, want)

			base := fluxClusters(map[string]string{"dev": tc.before, "prod": tc.before})
			devChanges := commitAndEdit(t, base, fluxClusters(map[string]string{"dev": tc.after, "prod": tc.before}))
			bothChange := commitAndEdit(t, base, fluxClusters(map[string]string{"dev": tc.after, "prod": tc.after}))
			assert.Equal(t, want, gateFailures(t, bothChange, "--baseline", writtenBaseline(t, devChanges)), "the baseline of dev")

			ofBoth := writtenBaseline(t, bothChange)
			assert.Empty(t, gateFailures(t, bothChange, "--baseline", ofBoth), "the baseline of both")
			removeFolders(t, ofBoth)
			assert.Empty(t, gateFailures(t, bothChange, "--baseline", ofBoth), "a baseline without folders")
		})
	}
}

func removeFolders(t *testing.T, baseline string) {
	text, err := os.ReadFile(baseline)
	require.NoError(t, err)
	require.Contains(t, string(text), "  folder: prod\n")
	require.NoError(t, os.WriteFile(baseline, regexp.MustCompile(`  folder: .*\n`).ReplaceAll(text, nil), 0o600))
}

func TestAChangeCannotCopyTheSuppressionOfAnotherCluster(t *testing.T) {
	pool := deliveredPool("web", "small")
	dir := commitAndEdit(t,
		fluxClusters(map[string]string{"dev": asSandbox(t, pool), "prod": pool}),
		fluxClusters(map[string]string{"dev": asSandbox(t, pool), "prod": asSandbox(t, deliveredPool("web", "large"))}))

	assert.Len(t, gateFailures(t, dir, "--require-approval"), 1)
}
