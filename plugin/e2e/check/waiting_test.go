package check

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

const topologyManifests = "../../../testdata/cases/check-topology/c01-variable-in-worker-patch/base/all.yaml"

// applyReplacements replaces every occurrence. If from is empty, it writes the whole file.
func applyReplacements(t *testing.T, all ...replacement) {
	t.Helper()
	for _, r := range all {
		text := r.to
		if r.from != "" {
			text = fixture.Read(t, r.file)
			assert.Contains(t, text, r.from)
			text = strings.ReplaceAll(text, r.from, r.to)
		}
		edits{r.file: text}.write(t)
	}
}

// hostedCluster has one NodePool of three machines.
func hostedCluster(name string) string {
	return strings.NewReplacer("orchard", name, "apps", name+"-web").Replace(orchardCluster + "---\n" + orchardPool)
}

var windowRules = regexp.MustCompile(`"rule": "rollout/(disjoint-windows|waits-for-window|too-many-together)"`)

// windowWarnings returns the short names of the rules about windows that a passing check reports.
func windowWarnings(t *testing.T, flags ...string) []string {
	t.Helper()
	report := gateSince(t, "HEAD", 0, append(flags, "-o", "json")...)
	return lists.Map(windowRules.FindAllStringSubmatch(report, -1), func(match []string) string { return match[1] })
}

func TestChangeBesideAWaitingChange(t *testing.T) {
	const (
		east, west               = "pools/east.yaml", "pools/west.yaml"
		disjoint, waits, tooMany = "disjoint-windows", "waits-for-window", "too-many-together"
	)
	topologyCluster, class, _ := strings.Cut(fixture.Read(t, topologyManifests), "---\n")
	release := func(name string) string {
		return sourceRelease(name, "./chart", "values: {name: "+name+", version: v1.31.4, replicas: 2}")
	}
	var (
		tonight  = []string{"--not-before", "2090-03-01T22:00:00Z", "--until", "4h"}
		nextWeek = []string{"--not-before", "2090-03-08T22:00:00Z", "--until", "4h"}
		limitOf5 = []string{"--max-machines", "5"}

		rollEast  = replacement{east, "cores: 4", "cores: 8"}
		rollWest  = replacement{west, "cores: 4", "cores: 8"}
		scaleWest = replacement{west, "replicas: 3", "replicas: 4"}

		oneSync               = prunedFolder.and(edits{east: hostedCluster("east"), west: hostedCluster("west")})
		twoSyncs              = oneSync.and(edits{"argo/other.yaml": strings.ReplaceAll(argoApplication, "pools", "other"), "other/north.yaml": hostedCluster("north")})
		twoManagementClusters = oneSync.and(edits{
			"argo/other.yaml": strings.NewReplacer("pools", "other", "kubernetes.default.svc", "other.example.com").Replace(argoApplication),
			"other/east.yaml": hostedCluster("east"),
		})
		twoFluxClusters = edits{
			"pools/sync.yaml": fluxUnit("flux-system", "./pools", ""), east: hostedCluster("east"), west: hostedCluster("west"),
			"other/sync.yaml": fluxUnit("flux-system", "./other", ""), "other/east.yaml": hostedCluster("east"),
		}
		rollOtherEast = replacement{"other/east.yaml", "cores: 4", "cores: 8"}
		releases      = edits{
			"flux/sync.yaml": fluxUnit("pools", "./pools", ""), "pools/class.yaml": class, east: release("east"), west: release("west"),
			"chart/Chart.yaml": "{apiVersion: v2, name: cluster, version: 1.0.0}",
			"chart/templates/cluster.yaml": strings.NewReplacer(
				"c1", "{{ .Values.name }}", "v1.31.4", "{{ .Values.version }}", "replicas: 2", "replicas: {{ .Values.replicas }}").Replace(topologyCluster),
		}
		upgradeEast    = replacement{east, "v1.31.4", "v1.31.5"}
		deleteEastPool = replacement{file: east, to: strings.ReplaceAll(orchardCluster, "orchard", "east")}
	)
	for _, tc := range []struct {
		name  string
		files edits
		// merged waits for tonight, and change is approved with window.
		merged, change      replacement
		window, flags, want []string
	}{
		{name: "a later window", files: oneSync, merged: rollEast, change: rollWest, window: nextWeek, want: []string{disjoint}},
		{name: "an approval that ends before tonight", files: oneSync, merged: rollEast, change: rollWest, window: []string{"--until", "2090-02-01"}, want: []string{disjoint}},
		{name: "the same window", files: oneSync, merged: rollEast, change: rollWest, window: tonight},
		{name: "no window", files: oneSync, merged: rollEast, change: rollWest, want: []string{waits}},
		{name: "a scale-up of another cluster", files: oneSync, merged: rollEast, change: scaleWest, want: []string{waits}},
		{name: "a ServiceAccount", files: oneSync, merged: rollEast, change: replacement{"pools/account.yaml", "viewer", "reader"}, want: []string{waits}},
		{name: "a waiting deletion of a pool", files: twoSyncs, merged: deleteEastPool, change: scaleWest, want: []string{waits}},
		{name: "a waiting deletion of a cluster", files: oneSync, merged: replacement{file: east}, change: scaleWest, want: []string{waits}},
		{name: "a new window for the waiting pool", files: oneSync, merged: rollEast, change: replacement{east, "cores: 8", "cores: 9"}, window: nextWeek, flags: limitOf5},

		{name: "a sum above the limit", files: oneSync, merged: rollEast, change: rollWest, window: tonight, flags: limitOf5, want: []string{tooMany}},
		{name: "a sum at the limit", files: oneSync, merged: rollEast, change: rollWest, window: tonight, flags: []string{"--max-machines", "6"}},
		{name: "the waiting pool outgrows the limit", files: oneSync, merged: rollEast, change: replacement{east, "replicas: 3", "replicas: 6"}, flags: limitOf5, want: []string{tooMany, waits}},
		{
			name: "the waiting pool is exempt from the limit", merged: rollEast, change: rollWest, window: tonight, flags: limitOf5,
			files: oneSync.and(edits{east: strings.Replace(hostedCluster("east"), "east-web,", "east-web, annotations: {rollout-pin.dev/ignore.rollout.too-many: batch},", 1)}),
		},
		{name: "the waiting pool may roll", files: oneSync.and(permitting("rollout/*", "east-web", "replace")), merged: rollEast, change: rollWest, window: tonight, flags: limitOf5},
		{name: "the pool of the change may roll", files: oneSync.and(permitting("rollout/*", "west-web", "replace")), merged: rollEast, change: rollWest, window: tonight, flags: limitOf5},
		{
			name: "both pools may only shrink", files: oneSync.and(permitting("rollout/*", "'*'", "scale-down")),
			merged: rollEast, change: rollWest, window: tonight, flags: limitOf5, want: []string{tooMany},
		},

		{name: "an open window", files: oneSync, merged: rollEast, change: rollWest, window: nextWeek, flags: []string{"--now", "2090-03-01T23:00:00Z"}},
		{name: "a past window", files: oneSync, merged: rollEast, change: scaleWest, flags: []string{"--now", "2091-01-01T00:00:00Z"}},
		{name: "a README", files: oneSync, merged: rollEast, change: replacement{file: "pools/README.md", to: "text"}},
		{name: "a comment", files: oneSync, merged: rollEast, change: replacement{west, "replicas: 3", "replicas: 3 # enough"}},
		{name: "another sync", files: twoSyncs, merged: rollEast, change: replacement{"other/north.yaml", "cores: 4", "cores: 8"}, window: nextWeek, flags: limitOf5},
		{name: "another sync than that of a deletion", files: twoSyncs, merged: deleteEastPool, change: replacement{"other/north.yaml", "replicas: 3", "replicas: 4"}},
		{name: "another destination", files: twoManagementClusters, merged: rollEast, change: rollOtherEast, window: nextWeek, flags: limitOf5},
		{name: "another destination waits", files: twoManagementClusters, merged: rollOtherEast, change: scaleWest},
		{name: "the same of two destinations", files: twoManagementClusters, merged: rollEast, change: scaleWest, want: []string{waits}},
		{name: "another Flux cluster", files: twoFluxClusters, merged: rollEast, change: rollOtherEast, window: nextWeek, flags: limitOf5},
		{name: "the same of two Flux clusters", files: twoFluxClusters, merged: rollEast, change: rollWest, window: nextWeek, flags: limitOf5, want: []string{disjoint, tooMany}},

		{name: "a scale-up of another HelmRelease", files: releases, merged: upgradeEast, change: replacement{west, "replicas: 2", "replicas: 4"}, want: []string{waits}},
		{
			name: "an upgrade of another HelmRelease", files: releases, merged: upgradeEast, change: replacement{west, "v1.31.4", "v1.31.5"},
			window: tonight, flags: []string{"--max-machines", "11"}, want: []string{tooMany},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			enterHistory(t, tc.files)
			installPreflightsElsewhere(t)
			applyReplacements(t, tc.merged)
			assert.Contains(t, approveWorkTree(t, tonight...), "Approved from")
			commitEdits(t, nil)

			applyReplacements(t, tc.change)
			approveWorkTree(t, tc.window...)
			assert.ElementsMatch(t, tc.want, windowWarnings(t, tc.flags...))
			assert.ElementsMatch(t, tc.want, windowWarnings(t, slices.Concat(tc.flags, []string{"--changed-only"})...), "with --changed-only")
		})
	}
}

func TestMovingOneOfTwoWaitingWindows(t *testing.T) {
	enterHistory(t, prunedFolder.and(edits{"pools/all.yaml": hostedCluster("east") + "---\n" + hostedCluster("west")}))
	installPreflightsElsewhere(t)
	moreCores.merge(t, "--not-before", "2090-03-01T10:00:00Z", "--until", "4h")
	file := runGit(t, "ls-files", "rollout-approvals/*east*")

	applyReplacements(t, replacement{file, "T10:", "T11:"})
	assert.Empty(t, windowWarnings(t, "--changed-only"))
	applyReplacements(t, replacement{file, "2090-03-01", "2090-03-08"})
	assert.Equal(t, []string{"disjoint-windows"}, windowWarnings(t, "--changed-only"))
}
