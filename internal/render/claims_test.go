package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichDefinitionsAreApplied(t *testing.T) {
	outer := file("flux.yaml", fluxUnit("outer", "path: ./a")) + file("a/kustomization.yaml", "resources: []")
	pools := file("pools/a.yaml", anyPool)
	for name, tc := range map[string]struct {
		files string
		// want has the parent of each definition.
		want map[string]string
	}{
		"one in a loose file": {file("u.yaml", fluxUnit("u", "path: ./pools")) + pools, map[string]string{"u": "u.yaml"}},
		"one that another delivers, only as its child": {
			file("z.yaml", fluxUnit("outer", "path: ./a")) + file("a/u.yaml", fluxUnit("u", "path: ./pools")) + pools,
			map[string]string{"outer": "z.yaml", "u": "outer"},
		},
		"no Kustomization that the unit of its folder leaves out": {outer + file("a/u.yaml", fluxUnit("u", "path: ./pools")) + pools, map[string]string{"outer": "flux.yaml"}},
		"such an Application, which is often applied by hand": {
			outer + file("a/u.yaml", argoApp("u", fleetURL, "pools")) + pools,
			map[string]string{"outer": "flux.yaml", "u": "a/u.yaml"},
		},
		"the first of two that deliver each other": {
			file("a/u.yaml", fluxUnit("first", "path: ./b")) + file("b/u.yaml", fluxUnit("second", "path: ./a")),
			map[string]string{"first": "a/u.yaml", "second": "first"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := map[string]string{}
			for _, u := range (repository{files: tc.files}).rendered(t) {
				if u.Definition == nil {
					continue
				}
				got[u.Name] += u.Definition.Origin.File
				if u.Parent != nil && u.Parent.Definition != nil {
					got[u.Name] = u.Parent.Name
				}
			}
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestWhatIsAFluxInstallation(t *testing.T) {
	instance := func(spec string) string {
		return file("flux.yaml", pipelinetest.Object(manifest.FluxInstance, "name: u", spec))
	}
	for name, tc := range map[string]struct {
		files string
		want  bool
	}{
		"a Kustomization that delivers itself": {file("fleet/u.yaml", fluxUnit("u", "path: ./fleet")), true},
		"a unit below it":                      {file("fleet/sync.yaml", fluxUnit("sync", "path: ./fleet"), fluxUnit("u", "path: ./pools")), true},
		"a FluxInstance that syncs":            {instance("sync: {url: '" + fleetURL + "', path: pools}"), true},
		"not one without a sync":               {instance(""), false},
		"not a Kustomization of other files":   {file("u.yaml", fluxUnit("u", "path: ./pools")), false},
		"not an Application of itself":         {file("fleet/u.yaml", argoApp("u", fleetURL, "fleet")), false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, named(t, repository{files: tc.files + file("pools/a.yaml", anyPool)}.rendered(t), "u").Bootstrap)
		})
	}
}
