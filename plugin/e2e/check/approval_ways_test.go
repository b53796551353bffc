package check

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// replacement edits one file of the work tree.
type replacement struct{ file, from, to string }

func (r replacement) write(t *testing.T) {
	t.Helper()
	text := fixture.Read(t, r.file)
	require.Contains(t, text, r.from)
	edits{r.file: strings.Replace(text, r.from, r.to, 1)}.write(t)
}

// enterBeforeAndAfter commits the folder before, and makes the folder after the work tree.
func enterBeforeAndAfter(t *testing.T, files fs.FS) {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, files))
	fixture.CommitOnMain(t, dir+"/before")
	require.NoError(t, os.Rename(dir+"/before/.git", dir+"/after/.git"))
	t.Chdir(dir + "/after")
	runGit(t, "add", "-A")
}

// approvalWay is one way in which a pool can be approved.
type approvalWay struct {
	name string
	// startCase, if set, is the case whose change is in the work tree at first.
	startCase string
	// approve makes a change and stores its approval, unless the case has both.
	approve func(t *testing.T)
	// flags are those of check. By default, it compares with the first commit.
	flags []string
	// uncovered is a further edit, which needs another approval.
	uncovered replacement
}

const (
	allManifests = "pools/all.yaml"
	taggedChart  = "gitops/flux-values-before-chart-a"
	chartCopies  = "--source=oci://registry.example.com/charts=.copies"

	setOfAllClusters = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: pools, namespace: argocd}
spec:
  generators:
  - git: {repoURL: "https://example.com/sites.git", revision: HEAD, directories: [{path: "*"}]}
  template:
    metadata: {name: "{{path.basename}}"}
    spec:
      source: {repoURL: "https://example.com/sites.git", path: "{{path}}", directory: {include: one.yaml}}
      destination: {server: "https://kubernetes.default.svc"}
`
)

var autoscaledOrchard = strings.Replace(orchardWithKey, "replicas: 3", "autoScaling: {min: 1, max: 9}", 1)

var currentWays = []approvalWay{
	{
		name: "the pool's own entry",
		approve: func(t *testing.T) {
			enterManifests(t, orchardWithKey)
			moreCores.merge(t)
		},
		uncovered: replacement{allManifests, "cores: 8", "cores: 16"},
	},
	{
		name:      "an entry that has inherited a controller upgrade",
		startCase: "check-nodepool/installer-approval-a",
		approve: func(t *testing.T) {
			approveWorkTree(t, "quay-a")
			commitEdits(t, nil)
			replacement{"pools.yaml", "m6i.large", "m6i.xlarge"}.write(t)
			approveWorkTree(t)
		},
		uncovered: replacement{"install.yaml", "MIRROR=b", "MIRROR=c"},
	},
	{
		name: "separate entries for a rollout and a scale-down",
		approve: func(t *testing.T) {
			enterManifests(t, autoscaledOrchard)
			moreCores.merge(t)
			textEdit{"min: 1, max: 9", "min: 1, max: 3"}.merge(t)
		},
		uncovered: replacement{allManifests, "max: 3", "max: 2"},
	},
	{
		name:      "the entry of a release that was not rendered",
		startCase: taggedChart,
		approve:   func(t *testing.T) { require.Contains(t, approveWorkTree(t), "apply HelmRelease/") },
		flags:     []string{"--base-ref=HEAD", chartCopies},
		uncovered: replacement{"hub/quay.yaml", "zone: b", "zone: c"},
	},
	{
		name: "the entry of an ApplicationSet that was not expanded",
		approve: func(t *testing.T) {
			enterHistory(t, edits{
				"argo/set.yaml":          setOfAllClusters,
				".sites/east/one.yaml":   poolAt("v1.32.1"),
				".sites/east/two.yaml":   poolAt("v1.32.2"),
				".sites/east/three.yaml": poolAt("v1.32.3"),
			})
			runGit(t, "remote", "add", "origin", "https://example.com/fleet.git")
			replacement{"argo/set.yaml", "one.yaml", "two.yaml"}.write(t)
			require.Contains(t, approveWorkTree(t), "apply ApplicationSet/")
		},
		flags:     []string{"--base-ref=HEAD", "--source=https://example.com/sites.git=.sites"},
		uncovered: replacement{"argo/set.yaml", "two.yaml", "three.yaml"},
	},
	{
		name: "the entry of a control plane that a dump lacks",
		approve: func(t *testing.T) {
			enterManifests(t, meadowCluster+"---\n"+meadowControlPlane+"---\n"+meadowPool)
			edits{allManifests: ""}.write(t)
			approveWorkTree(t, "control-plane", "apps")
			// A typed list shows that the dump comes from a cluster.
			cluster := strings.ReplaceAll(meadowCluster, "\n", "\n  ")
			dump := meadowPool + "---\napiVersion: cluster.x-k8s.io/v1beta2\nkind: ClusterList\nitems:\n- " + cluster
			edits{"dump.yaml": strings.ReplaceAll(dump, "namespace: farm", "namespace: farm, resourceVersion: '7'")}.write(t)
		},
		flags:     []string{"-f=pools", "--base=dump.yaml", "--prune"},
		uncovered: replacement{"dump.yaml", "KubeadmControlPlane, name: meadow", "KubeadmControlPlane, name: other"},
	},
	{
		name: "the entry of a repair from a shallow clone",
		approve: func(t *testing.T) {
			enterHistory(t, fluxFleet, raised.and(mistyped))
			enterClone(t, "--depth=1")
			mended.write(t)
			require.Contains(t, approveWorkTree(t), "apply Kustomization/")
			runGit(t, "fetch", "-q", "--unshallow")
		},
		flags:     []string{"--base-ref=HEAD"},
		uncovered: replacement{"pools/pool.yaml", "v1.32.5", "v1.32.6"},
	},
}

var waysOfEarlierReleases = []approvalWay{
	{
		name:      "another name of a controller upgrade",
		startCase: "check-nodepool/installer-approval-a",
		uncovered: replacement{"install.yaml", "MIRROR=b", "MIRROR=c"},
	},
	{
		name: "a rollout stands for a lower maximum",
		approve: func(t *testing.T) {
			enterManifests(t, autoscaledOrchard)
			moreCores.merge(t)
			textEdit{"max: 9", "max: 3"}.write(t)
			removeMarkerThatBlocks(t, "HEAD~1")
		},
		uncovered: replacement{allManifests, "cores: 8", "cores: 16"},
	},
	{
		name: "a chart stands for the pools of its values file",
		approve: func(t *testing.T) {
			archive, err := txtar.ParseFile("../compat/testdata/aba6c137/approvals/chart-pools-only-in-values-file.txtar")
			require.NoError(t, err)
			files, err := txtar.FS(archive)
			require.NoError(t, err)
			enterBeforeAndAfter(t, files)
		},
		uncovered: replacement{"envs/prod.yaml", "v1.33.2", "v1.33.3"},
	},
	{
		name:      "a rollout stands for a deletion in a partial sync",
		startCase: taggedChart,
		approve: func(t *testing.T) {
			runGit(t, "reset", "--hard")
			replacement{"hub/quay.yaml", "zone: b", "zone: c"}.write(t)
			approveWorkTree(t, chartCopies)
			replacement{"hub/quay.yaml", "1.0.0", "2.0.0"}.write(t)
			replacement{"hub/quay.yaml", "pools:", "groups:"}.write(t)
			removeMarkerThatBlocks(t, "HEAD", chartCopies)
		},
		flags:     []string{"--base-ref=HEAD", chartCopies},
		uncovered: replacement{"hub/quay.yaml", "zone: c", "zone: d"},
	},
	{
		name: "deleted pools stand for their cluster",
		approve: func(t *testing.T) {
			enterManifests(t, orchardWithKey+"---\n"+meadowCluster)
			textEdit{orchardPool, ""}.merge(t)
			textEdit{orchardCluster, ""}.write(t)
			removeMarkerThatBlocks(t, "HEAD~1")
		},
		uncovered: replacement{allManifests, meadowCluster, ""},
	},
	{
		name:      "an upgrade stands for a pinned pool",
		startCase: "check-topology/gate-off-stored-approval",
		flags:     []string{"--base-ref=HEAD", "--feature-gates=ClusterTopologyWorkerVersionPinning=false"},
		uncovered: replacement{"cluster.yaml", "name: training", "name: training\n        failureDomain: b"},
	},
	{
		name: "a parent that did not build stands for a pool that may be new",
		approve: func(t *testing.T) {
			tree := unitTree{Tool: "argocd", Root: "itself", Parents: []string{"root"}, Faulty: "root", Fault: "duplicate", VersionIn: "definition"}
			enterHistory(t, tree.files(treeState{broken: true, version: "v1.32.0", pool: "listed"}))
			tree.files(treeState{version: "v1.32.5", pool: "listed"}).write(t)
			approveWorkTree(t, "Application/root")
			removeMarkerThatBlocks(t, "HEAD")
		},
		uncovered: replacement{"shop/templates/pool.yaml", "failureDomain: a", "failureDomain: b"},
	},
	{
		name:      "a kustomization that patches a remote base stands for its pools",
		startCase: "approvals/approval-patching-root-72be0792",
		uncovered: replacement{"root/shop.yaml", "v1.33.3", "v1.33.4"},
	},
}

// removeMarkerThatBlocks checks that the entries do not cover the change, and turns them into those of v0.12.0.
func removeMarkerThatBlocks(t *testing.T, base string, flags ...string) {
	t.Helper()
	gateSince(t, base, 1, flags...)
	removeFromApprovals(t, markerLines)
}

func TestEveryWayToApproveAPool(t *testing.T) {
	sweep.WholeInCI(t) // The ways of earlier releases are compatibility tests.
	for _, way := range slices.Concat(currentWays, waysOfEarlierReleases) {
		t.Run(way.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			if way.startCase != "" {
				enterBeforeAndAfter(t, os.DirFS("../../../testdata/cases/"+way.startCase))
			}
			if way.approve != nil {
				way.approve(t)
			}
			flags := way.flags
			if flags == nil {
				flags = []string{"--base-ref", runGit(t, "rev-list", "--max-parents=0", "HEAD")}
			}
			run := func(wantCode int, args ...string) string {
				t.Helper()
				got := program.Run(t, slices.Concat(args, flags)...)
				require.Equal(t, wantCode, got.Code, got.Stdout+got.Stderr)
				return got.Stdout
			}

			assert.Contains(t, run(0, "check", "--require-approval", "-o=json"), `"allowed":`)
			assert.NotContains(t, run(0, "approve", "--reason=again"), "Commit these files")

			way.uncovered.write(t)
			assert.Regexp(t, "rollout/not-(allowed|known)", run(1, "check", "--require-approval"))
		})
	}
}
