package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestWhichUnitsAPathSelects(t *testing.T) {
	files := file("root/flux.yaml", fluxUnit("parent", "path: ./units"), fluxUnit("settings", "path: ./settings")) +
		file("units/u.yaml", fluxUnit("u", "path: ./pools, postBuild: {substituteFrom: [{kind: ConfigMap, name: sizes}]}")) +
		file("units/source.yaml", gitSource("flux-system", fleetURL)) + file("pools/a.yaml", anyPool) +
		file("settings/sizes.yaml", variable("3")) + file("settings/other.yaml", core("ConfigMap", "name: other", "")) +
		file("loose/a.yaml", anyPool) + pipelinetest.Chart("pool", anyPool) +
		file("overlay/kustomization.yaml", "resources: [../shared]") + file("shared/kustomization.yaml", "resources: [a.yaml]") + file("shared/a.yaml", anyPool)
	for name, tc := range map[string]struct {
		path, unit string
		want       bool
	}{
		"the unit that delivers the folder":        {"pools", "u", true},
		"the unit that delivers the file":          {"pools/a.yaml", "u", true},
		"not the parent of that unit":              {"pools", "parent", false},
		"the unit that the file defines":           {"units/u.yaml", "u", true},
		"the units below that":                     {"root", "u", true},
		"the unit that takes values from the file": {"settings/sizes.yaml", "u", true},
		"not for a file beside its values":         {"settings/other.yaml", "u", false},
		"not for the file of its source":           {"units/source.yaml", "u", false},
		"a loose file":                             {"loose", "loose/a.yaml", true},
		"no loose file elsewhere":                  {"pools", "loose/a.yaml", false},
		"a chart, by one of its templates":         {"pool/templates", "pool", true},
		"no chart elsewhere":                       {"pools", "pool", false},
		"a base that an overlay includes":          {"shared", "shared", true},
		"not that overlay":                         {"shared", "overlay", false},
	} {
		t.Run(name, func(t *testing.T) {
			all := repository{files: files, input: render.Input{Selected: under(tc.path)}}.rendered(t)
			assert.Equal(t, tc.want, named(t, all, tc.unit).Selected)
		})
	}
}

func TestHomeOfAUnit(t *testing.T) {
	const remote = "path: ./pools, kubeConfig: {secretRef: {name: edge}}"
	for name, tc := range map[string]struct{ files, unit, want string }{
		"the folder of a loose file":                {file("prod/a.yaml", anyPool), "prod/a.yaml", "prod"},
		"the folder of a definition":                {file("prod/u.yaml", fluxUnit("u", "path: ./pools")), "u", "prod"},
		"the folder that a Flux installation syncs": {file("prod/flux-system/u.yaml", fluxUnit("u", "path: ./prod")), "u", "prod"},
		"the file of a root Application":            {file("roots/prod.yaml", argoApp("u", fleetURL, "pools")), "u", "roots/prod.yaml"},
		"the file of a unit for another cluster":    {file("roots/edge.yaml", fluxUnit("u", remote)), "u", "roots/edge.yaml"},
		"the kustomization around an Application": {
			file("prod/kustomization.yaml", "resources: [u.yaml]") + file("prod/u.yaml", argoApp("u", fleetURL, "pools")), "u", "prod",
		},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, named(t, repository{files: tc.files + file("pools/a.yaml", anyPool)}.rendered(t), tc.unit).ManagementClusterPath)
		})
	}
}

func TestWhichFilesAreIdle(t *testing.T) {
	unlisted := file("pools/kustomization.yaml", "resources: []")
	for name, tc := range map[string]struct {
		repo        repository
		idle, warns bool
	}{
		"a pool that the kustomization beside it leaves out": {repository{files: unlisted + file("pools/a.yaml", anyPool)}, true, true},
		"a ConfigMap too, but without a gap":                 {repository{files: unlisted + file("pools/a.yaml", variable("1"))}, true, false},
		"not a file that the user names": {
			repository{files: unlisted + file("pools/a.yaml", anyPool), input: render.Input{Paths: []string{".", "pools/a.yaml"}}}, false, false,
		},
		"not a file without a kustomization": {repository{files: file("pools/a.yaml", anyPool)}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			u := named(t, tc.repo.rendered(t), "pools/a.yaml")
			assert.Equal(t, tc.idle, u.NotApplied)
			assert.Equal(t, tc.warns, len(u.Gaps) > 0)
			assert.Equal(t, tc.idle, len(u.Objects) == 0)
		})
	}
}

func TestWhichGapsAreExcluded(t *testing.T) {
	files := file("flux/u.yaml", probe)
	for name, tc := range map[string]struct {
		repo      repository
		unit, gap bool
	}{
		"none by default":                        {repository{}, false, false},
		"those of an unrelated unit":             {repository{unrelated: []string{"probe"}}, true, true},
		"one with an unrelated name":             {repository{unrelated: []string{"shared"}}, false, true},
		"none in an ignored file that is read":   {repository{input: render.Input{Ignored: under("examples")}}, false, false},
		"those of a unit with an ignored folder": {repository{input: render.Input{Ignored: under("pools")}}, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			tc.repo.files = files + file("pools/README.md")
			tc.repo.plan = func(r *render.Recipe) {
				r.Folder(r.Graph.WorkTree(), "pools")
				r.AddGap(render.Gap{Name: "shared", Position: model.Position{File: "examples/a.yaml"}})
			}
			u := named(t, tc.repo.rendered(t), "probe")
			require.Len(t, u.Gaps, 1)
			assert.Equal(t, tc.unit, u.Excluded)
			assert.Equal(t, tc.gap, u.Gaps[0].Excluded)
		})
	}
}

func TestAnUnrelatedRemoteUnitIsNotRendered(t *testing.T) {
	repo := repository{files: file("u.yaml", probe), plan: func(r *render.Recipe) { r.Remote = true }}
	assert.True(t, named(t, repo.graph(t).Units(), "probe").Pending)

	repo.unrelated = []string{"probe"}
	u := named(t, repo.graph(t).Units(), "probe")
	assert.False(t, u.Pending)
	require.Len(t, u.Gaps, 1)
	assert.True(t, u.Gaps[0].Excluded)
}

func TestWhichGlobsNameAUnit(t *testing.T) {
	u := &render.Unit{
		ID: render.ID{Kind: "HelmRelease", Namespace: "team", Name: "u"}, Parent: &render.Unit{ID: render.ID{Name: "parent"}}, Gaps: []render.Gap{{Name: "base"}},
	}
	for name, tc := range map[string]struct {
		glob string
		want bool
	}{
		"its name":                    {"u", true},
		"its parent":                  {"parent", true},
		"a part that is missing":      {"base", true},
		"its kind and namespace":      {"HelmRelease/team", true},
		"not its namespace alone":     {"team", false},
		"not the name of another one": {"other", false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, u.NamedBy(tc.glob)) })
	}
}

func TestPositionsHaveThePathsThatTheUserKnows(t *testing.T) {
	files := file("u.yaml", probe, fluxUnit("u", "path: ./pools")) + file("pools/a.yaml", anyPool) + pipelinetest.Chart("pool", anyPool)
	all := repository{
		files: files, input: render.Input{Prefix: "main:", Display: func(name string) string { return "../" + name }},
		plan: func(r *render.Recipe) {
			r.AddGap(render.Gap{})
			r.AddGap(render.Gap{Position: model.Position{File: render.External + "v1:a.yaml"}})
		},
	}.rendered(t)

	delivered := named(t, all, "u")
	assert.Equal(t, "main:../pools/a.yaml", delivered.Objects[0].Origin.File)
	assert.Equal(t, "Kustomization/default/u", delivered.Objects[0].Origin.Unit)
	assert.Equal(t, []string{"../pools/a.yaml"}, delivered.Delivers())

	templated := named(t, all, "../pool").Objects[0].Origin
	assert.Equal(t, "../pool/templates/all.yaml", templated.Template)
	assert.Empty(t, templated.Unit)

	gaps := named(t, all, "probe").Gaps
	assert.Equal(t, "main:../u.yaml", gaps[0].File, "a gap without a file is at the definition")
	assert.Equal(t, "v1:a.yaml", gaps[1].File, "a file of another revision keeps its name")
}

func TestApprovalsAreFoundInFilesAndCharts(t *testing.T) {
	approval := func(name string) string {
		return core("ConfigMap", "name: "+name+", labels: {"+manifest.ApprovalLabel+": 'true'}", "")
	}
	g := repository{files: file("a.yaml", approval("loose"), variable("1")) + pipelinetest.Chart("pool", "{{ end }}") + file("pool/templates/approval.yaml", approval("in-chart"))}.graph(t)
	assert.ElementsMatch(t, []string{"loose", "in-chart"}, lists.Map(g.Approvals(), func(o *model.Object) string { return o.Name }))
}

func TestManifestsParsesOnlyManifests(t *testing.T) {
	g := repository{files: file("a.yaml", anyPool) + file("a.txt", anyPool)}.graph(t)
	assert.Len(t, g.Manifests("a.yaml").Objects, 1)
	assert.Nil(t, g.Manifests("a.txt"))
	assert.Nil(t, g.Manifests("absent.yaml"))
}

func TestAUnitIsSelectedByAFolderOfWhichItReadsNoFile(t *testing.T) {
	files := file("flux.yaml", fluxUnit("u", "path: ./pools")) + file("pools/README.md")
	assert.True(t, named(t, repository{files: files, input: render.Input{Selected: under("pools")}}.rendered(t), "u").Selected)
}
