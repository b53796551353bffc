package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// These tests run the examples in the comments of the renderer's types.

func renderedUnit(t *testing.T, files, name string) *render.Unit {
	t.Helper()
	return pipelinetest.Unit(t, pipelinetest.Options(), files, name)
}

func onlyGap(t *testing.T, u *render.Unit) render.Gap {
	t.Helper()
	require.Len(t, u.Gaps, 1)
	return u.Gaps[0]
}

func TestARecipeForOneFile(t *testing.T) {
	repo := repository{files: file("flux.yaml", probe) + file("pools.yaml", anyPool)}
	repo.plan = func(r *render.Recipe) {
		r.Read(r.Graph.WorkTree(), "pools.yaml")
		r.AddStep(func(out *render.Output) { out.Add(r.Graph.Manifests("pools.yaml").Objects) })
	}

	u := named(t, repo.rendered(t), "probe")
	assert.Equal(t, []string{"workers"}, pipelinetest.Delivered(u))
	assert.Equal(t, []string{"pools.yaml"}, u.InputFiles)
}

func TestTheGapOfARemoteBaseChangesOnlyWithThatBase(t *testing.T) {
	gapWith := func(ref, poolSpec string) render.Gap {
		files := file("east/kustomization.yaml", "resources:\n- pools.yaml\n- https://git.example.com/team/addons//base?ref="+ref) +
			file("east/pools.yaml", pipelinetest.Workers(poolSpec))
		return onlyGap(t, renderedUnit(t, files, "east"))
	}

	gap := gapWith("v1", "replicas: 1")
	assert.Equal(t, render.ResourceOmitted, gap.Kind)
	assert.True(t, gap.Equal(gapWith("v1", "replicas: 2")))
	assert.False(t, gap.Equal(gapWith("v2", "replicas: 1")))
}

func TestTheGapKindOfARemoteComponent(t *testing.T) {
	for url, want := range map[string]render.GapKind{
		"https://git.example.com/team/addons//labels": render.ComponentOmitted,
		"oci://registry.example.com/labels":           render.ComponentUnsupported,
	} {
		files := file("east/kustomization.yaml", "{resources: [pools.yaml], components: ['"+url+"']}") + file("east/pools.yaml", anyPool)
		assert.Equal(t, want, onlyGap(t, renderedUnit(t, files, "east")).Kind, url)
	}
}

func TestOnlyCandidatesWithMachinesChangeTheGapOfAnApplicationSet(t *testing.T) {
	set := pipelinetest.Object(manifest.ApplicationSet, "name: set",
		`generators: [{clusters: {}}], template: {metadata: {name: "{{name}}"}, spec: {source: {path: "clusters/{{name}}"}}}`)
	gapsWith := func(poolSpec, addOnSpec string) (addOn, machines render.Gap) {
		files := file("set.yaml", set) +
			file("clusters/east/pools.yaml", pipelinetest.Workers(poolSpec)) +
			file("clusters/west/web.yaml", pipelinetest.Object(deployment, "name: web", addOnSpec), core("ConfigMap", "name: web", ""))
		gaps := renderedUnit(t, files, "set").Gaps
		require.Len(t, gaps, 2)
		return gaps[0], gaps[1]
	}

	addOn, machines := gapsWith("replicas: 1", "replicas: 1")
	assert.Equal(t, render.Bounds{Extent: render.OnlyListed, Listed: []kinds.Link{{Kind: "ConfigMap", Name: "web"}}}, addOn.Bounds)
	assert.Equal(t, render.AnyObjects, machines.Extent)

	_, afterAddOnEdit := gapsWith("replicas: 1", "replicas: 2")
	_, afterPoolEdit := gapsWith("replicas: 2", "replicas: 1")
	assert.True(t, machines.Equal(afterAddOnEdit))
	assert.False(t, machines.Equal(afterPoolEdit))
}

func TestWhichChartSourcesHaveAnUnknownVersionSuffix(t *testing.T) {
	const ociSpec = `url: "oci://registry.example.com/charts/pool", ref: {tag: 1.0.0}`
	chart := pipelinetest.Chart("pool", pipelinetest.Workers("template: 'workers-{{ .Chart.Version | sha256sum | trunc 8 }}'"))
	sources := pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "OCIRepository"}, "name: pool", ociSpec) +
		pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "HelmChart"}, "name: pool", "sourceRef: {kind: OCIRepository, name: pool}")

	for name, tc := range map[string]struct {
		spec        string
		wantUnknown bool
	}{
		"a chart in git":                  {"chart: {spec: {chart: ./pool}}", false},
		"reconcileStrategy Revision":      {"chart: {spec: {chart: ./pool, reconcileStrategy: Revision}}", true},
		"an OCIRepository":                {"chartRef: {kind: OCIRepository, name: pool}", true},
		"an inline OCIRepository":         {"chart: {kind: OCIRepository, spec: {" + ociSpec + "}}", true},
		"a HelmChart of an OCIRepository": {"chartRef: {kind: HelmChart, name: pool}", false},
	} {
		t.Run(name, func(t *testing.T) {
			release := pipelinetest.Object(manifest.HelmRelease, "name: u", tc.spec)
			repo := repository{files: chart + file("flux.yaml", sources, release), remote: serving(t, chart)}

			u := named(t, repo.rendered(t), "u")
			require.Equal(t, []string{"workers"}, pipelinetest.Delivered(u))
			assert.Equal(t, tc.wantUnknown, len(u.Objects[0].Opaque) > 0)
		})
	}
}

func TestShellVariablesStopFlux(t *testing.T) {
	for script, want := range map[string]render.StopKind{
		"echo ${disks[@]}": render.BadSubstitution,
		"echo ${HOSTNAME}": render.UnsetVariable,
	} {
		files := file("flux.yaml", fluxUnit("u", "path: ./east, postBuild: {substitute: {size: small}}")) +
			file("east/setup.yaml", core("ConfigMap", "name: setup", "data: {setup.sh: '"+script+"'}"))

		stops := renderedUnit(t, files, "u").Stops()
		require.Len(t, stops, 1, script)
		assert.Equal(t, want, stops[0].Kind, script)
	}
}

func TestADirectorySourceWithOptions(t *testing.T) {
	app := pipelinetest.Object(manifest.Application, "name: u", `source: {path: clusters/east, directory: {recurse: true, exclude: "test/*"}}`)
	files := file("app.yaml", app) +
		file("clusters/east/pools/workers.yaml", anyPool) +
		file("clusters/east/test/sizes.yaml", core("ConfigMap", "name: sizes", ""))
	assert.Equal(t, []string{"workers"}, pipelinetest.Delivered(renderedUnit(t, files, "u")))
}
