package apply_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

func TestFluxSelectsTheObjectsOfAnIgnoreRule(t *testing.T) {
	const metadata = "labels: {tier: gpu}, annotations: {owner: ml}"
	for name, c := range map[string]struct {
		selector string
		want     apply.Action
	}{
		"an empty target selects all":    {"", apply.Unchanged},
		"every field matches":            {"group: cluster.x-k8s.io, version: v1, kind: MachineDeployment, name: a, namespace: team", apply.Unchanged},
		"another group":                  {"group: apps", apply.Update},
		"another version":                {"version: v2", apply.Update},
		"another kind":                   {"kind: Cluster", apply.Update},
		"another name":                   {"name: b", apply.Update},
		"another namespace":              {"namespace: other", apply.Update},
		"a regular expression":           {"kind: 'Machine.*|Cluster'", apply.Unchanged},
		"the start of a value":           {"kind: 'Machine|Cluster'", apply.Update},
		"the end of a value":             {"kind: Deployment", apply.Update},
		"a label":                        {"labelSelector: tier=gpu", apply.Unchanged},
		"another label":                  {"labelSelector: tier=web", apply.Update},
		"an annotation":                  {"annotationSelector: owner=ml", apply.Unchanged},
		"a label is not an annotation":   {"annotationSelector: tier=gpu", apply.Update},
		"a selector that does not parse": {"labelSelector: 'tier in ('", apply.Update},
	} {
		t.Run(name, func(t *testing.T) {
			u := flux("ignore: [{paths: [/spec/image], target: {" + c.selector + "}}]")
			assert.Equal(t, c.want, edit(u+poolWith(metadata, "image: old"), u+poolWith(metadata, "image: new")).outcome(t).Action)
		})
	}
}

const (
	respected = "syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}, "
	anyKind   = "group: '*', kind: '*', "
)

func TestArgoCDSelectsTheObjectsOfAnIgnoreRule(t *testing.T) {
	for name, c := range map[string]struct {
		selector string
		want     apply.Action
	}{
		"group and kind":             {"group: cluster.x-k8s.io, kind: MachineDeployment", apply.Unchanged},
		"globs":                      {"group: '*.x-k8s.io', kind: 'Machine*'", apply.Unchanged},
		"no group is the core group": {"kind: MachineDeployment", apply.Update},
		"another kind":               {"group: '*', kind: Cluster", apply.Update},
		"name and namespace":         {anyKind + "name: a, namespace: team", apply.Unchanged},
		"another name":               {anyKind + "name: b", apply.Update},
		"another namespace":          {anyKind + "namespace: other", apply.Update},
	} {
		t.Run(name, func(t *testing.T) {
			u := argo(respected + "ignoreDifferences: [{jsonPointers: [/spec/image], " + c.selector + "}]")
			assert.Equal(t, c.want, edit(u+old, u+edited).outcome(t).Action)
		})
	}
}

func TestIgnoredFieldsKeepTheirValues(t *testing.T) {
	byFlux := func(paths string) string { return flux("ignore: [{paths: [" + paths + "]}]") }
	byArgo := func(rule string) string { return argo(respected + "ignoreDifferences: [{" + anyKind + rule + "}]") }
	under := func(definition, before, after string) change {
		return edit(definition+pool(before), definition+pool(after))
	}
	const kept, applied = "spec: {image:old}", "spec: {image:new}"
	texts{
		"a rule that the same commit adds":  {edit(pruning+old, byFlux("/spec/image")+edited), kept},
		"not if the cluster lacks the rule": {edit(pruning+old, byFlux("/spec/image")+edited, observed), applied},
		"other fields are applied":          {under(byFlux("/spec/image"), "image: old, size: 1", "image: new, size: 2"), "spec: {image:old,size:2}"},
		"a field that the object lacks":     {under(byFlux("/spec/image"), "", "image: new"), applied},
		"a field that the manifest drops":   {under(byFlux("/spec/image"), "image: old", ""), kept},
		"an item of a list":                 {under(byFlux("/spec/zones/1"), "zones: [a, b]", "zones: [c, d]"), "spec: {zones:[c,b]}"},
		"escapes in a pointer":              {under(byFlux("/spec/a~1b~0c"), "a/b~c: old", "a/b~c: new"), "spec: {a/b~c:old}"},
		"a jq path":                         {under(byArgo("jqPathExpressions: [.spec.image]"), "image: old", "image: new"), kept},
		"a jq path with an index":           {under(byArgo("jqPathExpressions: ['.spec.zones[1]']"), "zones: [a, b]", "zones: [c, d]"), "spec: {zones:[c,b]}"},
		"not a jq filter":                   {under(byArgo("jqPathExpressions: ['.spec.image | select(. == 1)']"), "image: old", "image: new"), applied},
		"not the fields of a manager":       {under(byArgo("managedFieldsManagers: [capi]"), "image: old", "image: new"), applied},
		"not without RespectIgnoreDifferences": {
			under(argo("ignoreDifferences: [{"+anyKind+"jsonPointers: [/spec/image]}]"), "image: old", "image: new"), applied,
		},
		"not Helm's drift detection": {under(release("driftDetection: {ignore: [{paths: [/spec/image]}]}"), "image: old", "image: new"), applied},
	}.run(t, appliedSpec)
}
