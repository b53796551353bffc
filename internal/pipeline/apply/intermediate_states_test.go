package apply_test

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// In these repositories, the commit replaces every EDITED.
func TestTheStepsOfAUnit(t *testing.T) {
	const watched = "reconcile.fluxcd.io/watch: Enabled"
	values := func(folder, name, label string) string {
		return file(folder+"/"+name+".yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: "+name+", labels: {"+label+"}}, data: {values.yaml: 'a: EDITED'}}\n")
	}
	source := func(folder string) string {
		return file(folder+"/oci.yaml", "{apiVersion: source.toolkit.fluxcd.io/v1, kind: OCIRepository, metadata: {name: oci}, spec: {ref: {tag: EDITED}}}\n")
	}
	other := func(spec string) string {
		return file("other.yaml", pipelinetest.Object(manifest.Kustomization, "name: other", "path: other, "+spec))
	}
	helm := func(spec string) string {
		return root("") + unit(manifest.HelmRelease, "name: u", "chartRef: {kind: OCIRepository, name: oci}, values: {b: EDITED}, "+spec)
	}
	const readsA = "valuesFrom: [{kind: ConfigMap, name: a}]"
	const substitutesA = "postBuild: {substituteFrom: [{kind: ConfigMap, name: a}]}, "

	for name, c := range map[string]struct {
		files string
		// lastArrivals has, for each state, the input that arrived last.
		lastArrivals string
	}{
		"the spec comes before the source":    {helm("") + source("units"), "files spec"},
		"another Kustomization may be faster": {helm("") + other("") + source("other"), "files spec oci"},
		"unless it waits":                     {helm("") + other("dependsOn: [{name: root}]") + source("other"), "files spec"},
		"watched values start a sync":         {helm(readsA) + values("units", "a", watched), "files a"},
		"other values do not":                 {helm(readsA) + values("units", "a", ""), "files"},
		"values from elsewhere may be late":   {helm(readsA) + other("") + values("other", "a", ""), "files spec"},
		"a new name arrives with the spec":    {helm("valuesFrom: [{kind: ConfigMap, name: EDITED}]") + values("units", "EDITED", watched), "files"},
		"a suspended release has no steps":    {helm("suspend: true") + source("units"), ""},
		"variables may be late":               {root("") + flux(substitutesA) + values("units", "a", ""), "files"},
		"unless the Kustomization waits":      {root("") + flux(substitutesA+"dependsOn: [{name: root}]") + values("units", "a", ""), ""},
		"it may wait through another":         {root("") + other("dependsOn: [{name: root}]") + flux(substitutesA+"dependsOn: [{name: other}]") + values("units", "a", ""), ""},
	} {
		t.Run(name, func(t *testing.T) {
			sides, _ := edit(strings.ReplaceAll(c.files, "EDITED", "old"), strings.ReplaceAll(c.files, "EDITED", "new")).decide(t)
			states, complete := apply.NewSyncOrder(sides.Base).IntermediateStates(named(t, sides.Base, "u"))
			assert.True(t, complete)
			assert.Equal(t, c.lastArrivals, strings.Join(lists.Map(states, func(state apply.IntermediateState) string {
				last := state.Arrived[len(state.Arrived)-1]
				return cmp.Or(last.Object.Name, map[apply.InputKind]string{apply.Files: "files", apply.Definition: "spec"}[last.Kind])
			}), " "))
		})
	}
}
