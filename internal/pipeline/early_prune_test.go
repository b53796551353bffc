package pipeline_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// dropped lists what the unit "pools" stops delivering if it gets the new files before its new definition.
func dropped(t *testing.T, change *pipeline.Change) []string {
	t.Helper()
	units := lists.Filter(change.Units.Base, func(u *target.Unit) bool { return u.Name == "pools" && u.Definition != nil })
	require.Len(t, units, 1)
	return lists.Map(slices.Collect(maps.Keys(units[0].DroppedByOldDefinition)), func(r model.Reference) string { return r.Name })
}

func TestWhatAnOutdatedKustomizationDrops(t *testing.T) {
	spare := pool("spare", "")
	unit := func(spec string) string { return fleet(fluxKustomization("pools", spec)) }
	both := file("old/workers.yaml", workers) + file("old/spare.yaml", spare)
	moved := file("new/workers.yaml", workers) + file("old/spare.yaml", spare)
	for name, tc := range map[string]struct {
		spec, after string
		want        []string
	}{
		"a pool that moves with its path":     {"", unit("path: ./new") + moved, []string{"workers"}},
		"a pool that leaves with the unit":    {"", fleet("") + moved, []string{"workers"}},
		"all pools if the old folder empties": {"", unit("path: ./new") + file("new/workers.yaml", workers) + file("old/README.md", "Moved."), []string{"spare", "workers"}},
		"nothing if the definition stays":     {"", unit("path: ./old") + moved, nil},
		"nothing if the old files stay":       {"", unit("path: ./new") + moved + both, nil},
		"nothing if a pool is only edited":    {"", unit("path: ./new") + moved + file("old/workers.yaml", pool("workers", "replicas: 2")), nil},
		"nothing if the old path is gone":     {"", unit("path: ./new") + file("new/workers.yaml", workers), nil},
		"nothing if the old path is broken":   {"", unit("path: ./new") + moved + file("old/kustomization.yaml", "resources: [workers.yaml]"), nil},
		"nothing if it is suspended":          {"suspend: true, ", unit("path: ./new") + moved, nil},
		"nothing if it waits for its parent":  {"dependsOn: [{name: flux-system}], ", unit("path: ./new") + moved, nil},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, tc.want, dropped(t, compared(t, unit(tc.spec+"path: ./old")+both, tc.after, pipeline.Mode{})))
		})
	}
}

func TestWhatAnOutdatedApplicationDrops(t *testing.T) {
	const allowEmpty = "automated: {prune: true, allowEmpty: true}"
	note := file("old/note.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}\n")
	workload := file("old/web.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}\n")
	for name, tc := range map[string]struct {
		syncPolicy, options, leftBehind string
		want                            []string
	}{
		"an emptied folder with allowEmpty":    {syncPolicy: allowEmpty, want: []string{"workers"}},
		"nothing without allowEmpty":           {syncPolicy: "automated: {prune: true}"},
		"nothing if only a comment stays":      {syncPolicy: "automated: {prune: true}", leftBehind: file("old/note.yaml", "# Moved.\n")},
		"a folder that keeps a ConfigMap":      {syncPolicy: "automated: {prune: true}", leftBehind: note, want: []string{"workers"}},
		"a folder that keeps a workload":       {syncPolicy: "automated: {prune: true}", leftBehind: workload, want: []string{"workers"}},
		"nothing if kustomize cannot build":    {syncPolicy: allowEmpty, options: ", kustomize: {namespace: default}", leftBehind: note},
		"nothing if somebody syncs it by hand": {},
	} {
		t.Run(name, func(t *testing.T) {
			repository := func(folder string) string {
				source := "source: {repoURL: 'https://git.example.com/fleet', path: " + folder + tc.options + "}"
				return file("app.yaml", pipelinetest.Object(manifest.Application, "name: pools", source+", destination: {name: in-cluster}, syncPolicy: {"+tc.syncPolicy+"}")) +
					file(folder+"/kustomization.yaml", "resources: [workers.yaml]\n") + file(folder+"/workers.yaml", workers)
			}
			assert.ElementsMatch(t, tc.want, dropped(t, compared(t, repository("old"), repository("old/new")+tc.leftBehind, pipeline.Mode{})))
		})
	}
}

func TestWhatAnOutdatedHelmReleaseDrops(t *testing.T) {
	repository := func(key, version, strategy, values string) string {
		unit := pipelinetest.Object(manifest.HelmRelease, "name: pools",
			"chart: {spec: {chart: ./chart, reconcileStrategy: "+strategy+", sourceRef: {kind: GitRepository, name: flux-system}}}, "+values)
		settings := "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {values.yaml: 'renamed: true'}}\n"
		chart := pipelinetest.Chart("chart", pool("spare", "")+"{{ if .Values."+key+" }}\n"+workers+"{{ end }}")
		return fleet(unit+settings) + strings.Replace(chart, "1.0.0", version, 1)
	}
	for name, tc := range map[string]struct {
		version, strategy, valuesFrom string
		want                          []string
	}{
		"a pool whose value a new version renames": {"1.1.0", "ChartVersion", "", []string{"workers"}},
		"the same if it follows each revision":     {"1.0.0", "Revision", "", []string{"workers"}},
		"nothing if the version stays":             {"1.0.0", "ChartVersion", "", nil},
		"nothing if its ConfigMap has the value":   {"1.1.0", "ChartVersion", ", valuesFrom: [{kind: ConfigMap, name: settings}]", nil},
	} {
		t.Run(name, func(t *testing.T) {
			before := repository("enabled", "1.0.0", tc.strategy, "values: {enabled: true}"+tc.valuesFrom)
			after := repository("renamed", tc.version, tc.strategy, "values: {renamed: true}"+tc.valuesFrom)
			assert.ElementsMatch(t, tc.want, dropped(t, compared(t, before, after, pipeline.Mode{})))
		})
	}
}

func TestWhatAnOutdatedApplicationSetDrops(t *testing.T) {
	const url = "repoURL: 'https://git.example.com/fleet'"
	set := func(glob string) string {
		return file("set.yaml", pipelinetest.Object(manifest.ApplicationSet, "name: pools", "generators: [{git: {"+url+", directories: [{path: '"+glob+"'}]}}], "+
			"template: {metadata: {name: '{{path.basename}}'}, spec: {source: {"+url+", path: '{{path}}'}, destination: {name: in-cluster}}}"))
	}
	stays := file("old/test/a.yaml", pool("spare", ""))
	before := set("old/*") + stays + file("old/prod/a.yaml", workers)
	for name, tc := range map[string]struct {
		after string
		want  []string
	}{
		"the Application of a folder that moves": {set("*/*") + stays + file("new/prod/a.yaml", workers), []string{"prod"}},
		"nothing if the folders stay":            {set("*/*") + stays + file("old/prod/a.yaml", workers), nil},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, tc.want, dropped(t, compared(t, before, tc.after, pipeline.Mode{})))
		})
	}
}

// deliveredPool is a pool of a cluster that the Kustomization "pools" has applied.
var deliveredPool = pipelinetest.Object(pipelinetest.Pool,
	"name: workers, resourceVersion: '1', labels: {kustomize.toolkit.fluxcd.io/name: pools, kustomize.toolkit.fluxcd.io/namespace: default}", "")

func TestWhenTheDefinitionInAClusterIsOutdated(t *testing.T) {
	stored := strings.Replace(fluxKustomization("pools", "path: ./old, force: false"), "name: pools", "name: pools, resourceVersion: '1'", 1)
	for name, tc := range map[string]struct {
		spec string
		want []string
	}{
		"it has another path":                 {"path: ./new", []string{"workers"}},
		"the input sets force":                {"path: ./old, force: true", []string{"workers"}},
		"not if it is the same":               {"path: ./old, force: false", nil},
		"not for the default value for force": {"path: ./old", nil},
	} {
		t.Run(name, func(t *testing.T) {
			head := pipelinetest.Side(t, file("sync.yaml", fluxKustomization("pools", tc.spec))+file("old/a.yaml", pool("spare", ""))+file("new/a.yaml", pool("other", "")))
			assert.ElementsMatch(t, tc.want, dropped(t, comparedSides(t, head, dump(t, stored+deliveredPool), pipeline.Mode{Live: true})))
		})
	}
}

func TestAPreflightTakesTheOutputOfTheNewDefinition(t *testing.T) {
	repository := func(spec, objects string) *pipeline.Side {
		return side(t, file("sync.yaml", fluxKustomization("pools", "path: ./pools, "+spec))+file("pools/a.yaml", pool("spare", ""), objects))
	}
	change := comparedSides(t, repository("prune: false", ""), repository("prune: true", workers), pipeline.Mode{})
	assert.Equal(t, []string{"workers"}, dropped(t, change))
}

func TestWhenAControllerGetsAnOutputToPruneBy(t *testing.T) {
	objects := []*render.Object{{}}
	for name, tc := range map[string]struct {
		unit *render.Unit
		want bool
	}{
		"the unit renders":                 {&render.Unit{Objects: objects}, true},
		"it renders to nothing":            {&render.Unit{}, true},
		"a part is only missing here":      {&render.Unit{Objects: objects, Gaps: []render.Gap{{Cause: render.Unavailable}}}, true},
		"not if all of it is missing here": {&render.Unit{Gaps: []render.Gap{{Cause: render.Unavailable}}}, false},
		"not if a part is broken":          {&render.Unit{Objects: objects, Gaps: []render.Gap{{Cause: render.Broken}}}, false},
		"not if it is pending":             {&render.Unit{Objects: objects, Pending: true}, false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, pipeline.Builds(tc.unit)) })
	}
}
