package apply_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestIgnoresSize(t *testing.T) {
	same := func(definition string) change { return edit(definition+old, definition+old) }
	byFlux := func(rule string) string { return flux("ignore: [{" + rule + "}]") }
	byArgo := func(rule string) change { return same(argo("ignoreDifferences: [{" + rule + "}]")) }
	for name, c := range map[string]struct {
		change change
		want   bool
	}{
		"no controller":                {same(folders), false},
		"no rule":                      {same(pruning), false},
		"Flux ignores replicas":        {same(byFlux("paths: [/spec/replicas]")), true},
		"Flux ignores the whole spec":  {same(byFlux("paths: [/spec]")), true},
		"Flux ignores another field":   {same(byFlux("paths: [/spec/image]")), false},
		"Flux ignores another kind":    {same(byFlux("paths: [/spec/replicas], target: {kind: Deployment}")), false},
		"only the base has the rule":   {edit(byFlux("paths: [/spec/replicas]")+old, pruning+old), true},
		"only the head has the rule":   {edit(pruning+old, byFlux("paths: [/spec/replicas]")+old), true},
		"Flux never updates it":        {updated(pruning, fluxKey+"ssa: IfNotPresent"), true},
		"Helm lets replicas drift":     {same(release("driftDetection: {ignore: [{paths: [/spec/replicas]}]}")), true},
		"Helm lets the object drift":   {same(release("driftDetection: {ignore: [{paths: ['']}]}")), true},
		"Argo CD ignores a pointer":    {byArgo(anyKind + "jsonPointers: [/spec/replicas]"), true},
		"Argo CD ignores the spec":     {byArgo(anyKind + "jqPathExpressions: [.spec]"), true},
		"Argo CD ignores a jq filter":  {byArgo(anyKind + "jqPathExpressions: ['.spec.pools[] | .replicas']"), true},
		"Argo CD ignores another kind": {byArgo("group: apps, kind: Deployment, jsonPointers: [/spec/replicas]"), false},
		"the autoscaler's fields":      {byArgo(anyKind + "managedFieldsManagers: [cluster-autoscaler]"), true},
		"another manager's fields":     {byArgo(anyKind + "managedFieldsManagers: [capi-topology]"), false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, c.want, c.change.outcome(t).IgnoresSize()) })
	}
}
