package render_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func fluxUnit(name, spec string) string {
	return pipelinetest.Object(manifest.Kustomization, "name: "+name, spec)
}

func variable(replicas string) string {
	return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: sizes}, data: {replicas: '" + replicas + "'}}\n"
}

func TestWhichUnitsCount(t *testing.T) {
	workers := pipelinetest.Workers("replicas: 1")
	substituted := fluxUnit("pools", "path: ./pools, postBuild: {substituteFrom: [{kind: ConfigMap, name: sizes}]}")
	template := "-- pools/a.yaml --\n" + strings.Replace(workers, "{replicas: 1}", "\n  replicas: ${replicas}", 1)
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"a delivered file is no unit of its own": {
			Files: "-- flux.yaml --\n" + fluxUnit("u", "path: ./pools, targetNamespace: team") + "-- pools/a.yaml --\n" + workers,
			Want:  []string{"team/workers {replicas:1}"},
		},
		"a base is no unit beside its overlay": {
			Files: "-- base/kustomization.yaml --\nresources: [a.yaml]\n-- base/a.yaml --\n" + workers + "-- prod/kustomization.yaml --\n{resources: [../base], namespace: prod}\n",
			Want:  []string{"prod/workers {replicas:1}"},
		},
		"a child counts only as its parent patches it": {
			Files: "-- flux.yaml --\n" + fluxUnit("parent", `path: ./units, patches: [{target: {name: child}, patch: '[{"op": "add", "path": "/spec/targetNamespace", "value": "patched"}]'}]`) +
				"-- units/child.yaml --\n" + fluxUnit("child", "path: ./pools") + "-- pools/a.yaml --\n" + workers,
			Want: []string{"patched/workers {replicas:1}"},
		},
		"a unit that delivers itself counts once": {
			Files: "-- fleet/sync.yaml --\n" + fluxUnit("u", "path: ./fleet") + "-- fleet/a.yaml --\n" + workers,
			Want:  []string{"default/workers {replicas:1}"},
		},
		"one unit takes the values that another delivers": {
			Files: "-- flux.yaml --\n" + substituted + fluxUnit("settings", "path: ./settings") + "-- settings/a.yaml --\n" + variable("3") + template,
			Want:  []string{"default/workers {replicas:3}"},
		},
		"delivered values win over a loose file": {
			Files: "-- flux/units.yaml --\n" + substituted + fluxUnit("settings", "path: ./settings") + "-- settings/a.yaml --\n" + variable("3") + "-- old/a.yaml --\n" + variable("9") + template,
			Want:  []string{"default/workers {replicas:3}"},
		},
		"two values that are equally near are unknown": {
			Files: "-- flux/units.yaml --\n" + substituted + "-- a/a.yaml --\n" + variable("3") + "-- b/a.yaml --\n" + variable("9") + template,
			Want:  []string{"default/workers {} unknown: spec.replicas"},
		},
		"a file that its unit leaves out reaches no cluster": {
			Files: "-- flux.yaml --\n" + fluxUnit("u", "path: ./pools") + "-- pools/kustomization.yaml --\nresources: []\n-- pools/a.yaml --\n" + workers,
			Want:  []string{"latent, nothing applied: this file is not applied..."},
		},
		"without a controller, such a file may be applied by hand": {
			Files: "-- pools/kustomization.yaml --\nresources: []\n-- pools/a.yaml --\n" + workers,
			Want:  []string{"latent, any objects: this file is not applied..."},
		},
	})
}

func TestObjectsThatNoRuleCanRead(t *testing.T) {
	const file = "-- a.yaml --\n"
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"no name":         {Files: file + pipelinetest.Object(pipelinetest.Pool, "", ""), Want: []string{"nameless, any objects: a MachineDeployment without metadata.name..."}},
		"a template name": {Files: file + pipelinetest.Object(pipelinetest.Pool, "name: '{{ name }}'", ""), Want: []string{"unavailable, any objects: the file is a template that is not rendered"}},
		"workers as text": {Files: file + pipelinetest.Object(model.ClusterKind, "name: a", "topology: {workers: none}"), Want: []string{"broken, any objects: spec.topology.workers must be a map"}},
		"pools as a map": {
			Files: file + pipelinetest.Object(model.ClusterKind, "name: a", "topology: {workers: {machinePools: {a: b}}}"),
			Want:  []string{"broken, any objects: spec.topology.workers.machinePools must be a list"},
		},
	})
}

func TestWhatUnrelatedNames(t *testing.T) {
	files := "-- flux.yaml --\n" + fluxUnit("parent", "path: ./units") + "-- units/u.yaml --\n" + fluxUnit("u", "path: ./apps/web") + "-- apps/web/a.yaml --\n"
	for glob, want := range map[string]bool{
		"u": true, "default/u": true, "Kustomization/u": true, "apps/web": true, "apps/*": true, "./apps/web/": true, "parent": true,
		"other": false, "HelmRelease/u": false, "web": false,
	} {
		options := pipelinetest.Options()
		options.Unrelated = []string{glob}
		assert.Equal(t, want, pipelinetest.Unit(t, options, files, "u").Excluded, glob)
		assert.False(t, pipelinetest.Unit(t, options, files+pipelinetest.Workers(""), "u").Excluded, "%s with a pool", glob)
	}
}

func TestUnitsThatNestWithoutEndAreRefused(t *testing.T) {
	var files strings.Builder
	for i := range 20 {
		fmt.Fprintf(&files, "-- %d/unit.yaml --\n%s", i, fluxUnit(fmt.Sprint("u", i), fmt.Sprint("path: ./", i+1)))
	}
	_, err := pipelinetest.Options().Renderer().Graph(t.Context(), render.Input{Tree: pipelinetest.Tree(files.String()), Paths: []string{"."}})
	assert.ErrorContains(t, err, "nested more than 16 deep")
}

func TestAGapIsTheWorstUnlessItSaysOtherwise(t *testing.T) {
	var gap render.Gap
	assert.Equal(t, render.Unavailable, gap.Cause)
	assert.Equal(t, render.AnyObjects, gap.Extent)
	assert.False(t, (&render.Unit{Gaps: []render.Gap{gap}}).Rendered())
	assert.True(t, (&render.Unit{Gaps: []render.Gap{{Cause: render.MattersIfChanged}}}).Rendered())
}

func TestWhichUnitsAreRenderedAtOnce(t *testing.T) {
	for name, tc := range map[string]struct {
		content                    manifest.Content
		remote, valuesNeeded, want bool
	}{
		"one that may define units":            {content: manifest.Definitions, want: true},
		"not if that takes a download":         {content: manifest.Definitions, remote: true},
		"not one with only pools":              {content: manifest.Machines, valuesNeeded: true},
		"one with values, if a unit needs any": {content: manifest.ConfigMapsAndSecrets, valuesNeeded: true, want: true},
		"not one with values that none needs":  {content: manifest.ConfigMapsAndSecrets},
		"not one with values in a download":    {content: manifest.ConfigMapsAndSecrets, valuesNeeded: true, remote: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := repository{files: file("u.yaml", probe), plan: func(r *render.Recipe) {
				r.Content, r.Remote = tc.content, tc.remote
				if tc.valuesNeeded {
					r.Find(sizes)
				}
			}}.graph(t)
			assert.Equal(t, tc.want, !named(t, g.Units(), "probe").Pending)
		})
	}
}

func TestReleasesFailTogetherOnlyIfTheFirstTwoExceedALimit(t *testing.T) {
	for name, tc := range map[string]struct {
		errs map[string]error
		want bool
	}{
		"both exceed one":             {map[string]error{"a": tree.ErrLimit, "b": tree.ErrLimit}, true},
		"only one does":               {map[string]error{"a": tree.ErrLimit}, false},
		"both fail for other reasons": {map[string]error{"a": os.ErrInvalid, "b": os.ErrInvalid}, false},
	} {
		t.Run(name, func(t *testing.T) {
			files := file("u.yaml", fluxUnit("probe, namespace: a", ""), fluxUnit("probe, namespace: b", ""), fluxUnit("probe, namespace: c", ""))
			all := repository{files: files, plan: func(r *render.Recipe) {
				r.UseChart(download("a"))
				if err := tc.errs[r.Definition().Namespace]; err != nil {
					r.AddGap(render.Gap{Err: err})
				}
			}}.rendered(t)
			third := all[len(all)-1]
			require.Equal(t, "c", third.Namespace)
			assert.Equal(t, tc.want, !third.Rendered())
		})
	}
}

func TestAUnitThatRedefinesItsPathIsFollowed(t *testing.T) {
	files := file("flux.yaml", fluxUnit("u", "path: ./first")) + file("first/u.yaml", fluxUnit("u", "path: ./pools, targetNamespace: team")) + file("pools/a.yaml", anyPool)
	assert.Equal(t, []string{"team/workers {replicas:1}"}, pools(t, pipelinetest.Options(), files))
}
