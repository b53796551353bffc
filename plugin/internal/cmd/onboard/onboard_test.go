package onboard

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/bmatcuk/doublestar/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

func TestResult(t *testing.T) {
	unknown, refused := &model.Finding{Rule: gate.NotKnownID}, &model.Finding{Rule: "admission/refused"}
	offline := evaluate.Gap{Gap: render.Gap{Err: fetch.ErrDisabled}, Unit: &target.Unit{}}
	harmless := offline
	harmless.Passes = true
	for name, test := range map[string]struct {
		CheckOutcome
		want Result
	}{
		"an approved rollout": {CheckOutcome{Rolls: true}, Passes},
		"a broken build":      {CheckOutcome{Err: errors.New("broken")}, Invalid},
		"a rollout and a gap": {CheckOutcome{Rolls: true, Failing: []*model.Finding{unknown}, Unrendered: []evaluate.Gap{offline}}, Rolls},
		"a refusal and a gap": {CheckOutcome{Failing: []*model.Finding{unknown, refused}, Unrendered: []evaluate.Gap{offline}}, Invalid},
		"a changed chart":     {CheckOutcome{Failing: []*model.Finding{unknown}, Unrendered: []evaluate.Gap{offline}}, NeedsDownload},
		"an unchanged chart":  {CheckOutcome{Failing: []*model.Finding{unknown}, Unrendered: []evaluate.Gap{harmless}}, NotKnown},
		"incomplete evidence": {CheckOutcome{Incomplete: true}, NotKnown},
	} {
		assert.Equal(t, test.want, test.result(), name)
	}
}

func TestWhatIsProposed(t *testing.T) {
	for source, want := range map[string]string{
		"chart: cert-manager":      "cert-manager",
		"path: addon":              "Application/default/a",
		"chart: openstack-cluster": "",
		"chart: capi-operator":     "",
		"chart: platform, helm: {valuesObject: {nodePools: []}}":         "",
		"chart: platform, helm: {values: \"controlPlane:\\n  size: 3\"}": "",
	} {
		app := pipelinetest.Object(manifest.Application, "name: a", "source: {repoURL: 'https://example.com/other', "+source+"}")
		units := pipelinetest.Units(t, pipelinetest.Options(), "-- app.yaml --\n"+app)
		u := units[len(units)-1]
		require.NotEmpty(t, u.Gaps, source)
		assert.Equal(t, want, proposedGlob(u, u.Gaps[0], units), source)
	}
}

func TestChartOfPoolsThatLacksValuesIsNotProposed(t *testing.T) {
	for head, want := range map[string]string{
		"apiVersion: apps/v1\nkind: Deployment":                       "chart",
		"apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool": "",
	} {
		files := "-- chart/Chart.yaml --\napiVersion: v2\nname: site\nversion: 1.0.0\n" +
			"-- chart/templates/a.yaml --\n" + head + "\nmetadata:\n  name: {{ .Values.metadata.name }}\n"
		units := pipelinetest.Units(t, pipelinetest.Options(), files)
		u := units[len(units)-1]
		require.NotEmpty(t, u.Gaps, head)
		assert.Equal(t, want, proposedGlob(u, u.Gaps[0], units), head)
	}
}

func TestKustomizationOfPoolsThatPatchesARemotePartIsNotProposed(t *testing.T) {
	const kustomization = "-- site/kustomization.yaml --\nresources: [a.yaml, 'https://example.com/cni.yaml']\n" +
		"patches: [{patch: '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: cni, labels: {a: b}}}'}]\n"
	for head, want := range map[string]string{
		"apiVersion: apps/v1\nkind: Deployment":                       "site",
		"apiVersion: hypershift.openshift.io/v1beta1\nkind: NodePool": "",
	} {
		units := pipelinetest.Units(t, pipelinetest.Options(), kustomization+"-- site/a.yaml --\n"+head+"\nmetadata: {name: a}\n")
		u := units[len(units)-1]
		require.Len(t, u.Objects, 1, head)
		assert.Equal(t, want, proposedGlob(u, actionableProblems(u)[0], units), head)
	}
}

func TestChartOfTwoUnitsIsNotProposed(t *testing.T) {
	const source = "source: {repoURL: 'https://example.com/other', chart: platform}"
	apps := pipelinetest.Object(manifest.Application, "name: a", source) + "\n---\n" + pipelinetest.Object(manifest.Application, "name: b", source)
	units := pipelinetest.Units(t, pipelinetest.Options(), "-- apps.yaml --\n"+apps)
	u := units[len(units)-1]
	assert.Equal(t, u.Key(), proposedGlob(u, u.Gaps[0], units))
}

func TestPartialCloneIsNotReplayed(t *testing.T) {
	dir := t.TempDir()
	for _, args := range [][]string{
		{"init", "-q"},
		{"commit", "-q", "--allow-empty", "-m", "one"},
		{"commit", "-q", "--allow-empty", "-m", "two"},
		{"config", "remote.origin.partialclonefilter", "blob:none"},
	} {
		_, err := git.Run(t.Context(), dir, args...)
		require.NoError(t, err)
	}
	commits, note, err := LastCommits(t.Context(), dir, 30)
	require.NoError(t, err)
	assert.Empty(t, commits)
	assert.Contains(t, note, "partial clone")
}

func TestSettingsWithTheOtherSuffixAreKept(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, ".rollout-pin.yml"), nil, 0o600))
	files, _, err := Setup{Root: dir, CI: NoCI}.Write()
	require.NoError(t, err)
	require.Len(t, files, 1)
	assert.False(t, files[0].Written)
	assert.NoFileExists(t, filepath.Join(dir, ".rollout-pin.yaml"))
}

func TestEachGroupOfCommitsHasItsRemedy(t *testing.T) {
	r := &Report{
		Survey: Survey{Unreadable: []Unreadable{{Unit: "Application a", Remedy: "render it"}}},
		Commits: []Commit{
			{ID: "a1", Result: Rolls, Next: "approve it"},
			{ID: "b2", Result: NotKnown, Next: "render it"},
			{ID: "c3", Result: Rolls, Next: "approve it"},
			{ID: "d4", Result: NotKnown, Next: "review it"},
			{ID: "e5", Result: Invalid, Next: "approve it"},
		},
	}
	var out strings.Builder
	require.NoError(t, r.Print(&out, display.Style{}))

	assert.Regexp(t, `a1 .*\n  c3 .*\n  Next, for these 2 commits: approve it`, out.String())
	assert.Regexp(t, `b2 .*\n    Next: render it`, out.String())
	assert.Regexp(t, `d4 .*\n    Next: review it`, out.String())
	assert.Equal(t, 1, strings.Count(out.String(), "approve it"), "a remedy is said once")
}

func TestNoCommitCanRepairItsBase(t *testing.T) {
	finding := &model.Finding{Rule: gate.NotKnownID, Fix: &model.Fix{Description: "repair the file"}}
	next := func(gap evaluate.Gap) string {
		_, next := CheckOutcome{Failing: []*model.Finding{finding}, Unrendered: []evaluate.Gap{gap}}.advice([]*model.Finding{finding}, "parent")
		return next
	}
	assert.Equal(t, "repair the file", next(evaluate.Gap{Unit: &target.Unit{}}))
	assert.Contains(t, next(evaluate.Gap{Unit: &target.Unit{}, InBase: true}), approveAdvice)
}

func TestAProposedGlobIsValidAndMatchesItsName(t *testing.T) {
	for _, name := range []string{"apps/${appName}", "a}b", "a]b", "[a", "{a,b}", `a\b`, "a*?"} {
		t.Run(name, func(t *testing.T) {
			matches, err := doublestar.Match(render.EscapeGlob(name), name)
			require.NoError(t, err)
			assert.True(t, matches)
			assert.True(t, doublestar.ValidatePattern(render.EscapeGlob(name)))
		})
	}
}
