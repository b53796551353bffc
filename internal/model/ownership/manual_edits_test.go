package ownership

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestManualEdits(t *testing.T) {
	const (
		helm3      = `manager: helm, operation: Update`
		setCommand = `{"f:commands": {}}`
		setItemKey = `{"f:pools": {'k:{"name":"web"}': {"f:zone": {}}}}`
	)
	for _, test := range []struct {
		name, applier, lastApplied string
		// editor is a second manager, and record is its record of the spec.
		editor, record   string
		stored, manifest string
		// removed is the manual edit, and kept the omitted field that stays.
		removed, kept string
	}{
		{name: "kubectl beside Helm 3", applier: helm3, editor: "kubectl-edit", record: setCommand, stored: "{commands: [date]}", manifest: "{}", removed: "spec.commands"},
		{name: "a console beside Flux's Helm 3", applier: "manager: helm-controller, operation: Update", editor: "Mozilla", record: setCommand, stored: "{commands: [date]}", manifest: "{}", removed: "spec.commands"},
		{name: "the chart has the field", applier: helm3, editor: "kubectl-edit", record: setCommand, stored: "{commands: [date]}", manifest: "{commands: [date]}"},
		{name: "a controller beside Helm 3", applier: helm3, editor: "manager", record: setCommand, stored: "{commands: [date]}", manifest: "{}", kept: "spec.commands"},
		{name: "kubectl beside Helm 4", applier: "manager: helm, operation: Apply", editor: "kubectl-edit", record: setCommand, stored: "{commands: [date]}", manifest: "{}", kept: "spec.commands"},
		{name: "a restore with kubectl", applier: helm3, editor: "kubectl-create", record: `{".": {}, "f:commands": {}}`, stored: "{commands: [date]}", manifest: "{}", kept: "spec.commands"},
		{name: "replicas", applier: helm3, editor: "kubectl-edit", record: `{"f:replicas": {}}`, stored: "{replicas: 5}", manifest: "{}", kept: "spec.replicas"},
		{name: "autoScaling", applier: helm3, editor: "Mozilla", record: `{"f:autoScaling": {".": {}, "f:max": {}}}`, stored: "{autoScaling: {max: 9}}", manifest: "{replicas: 3}", kept: "spec.autoScaling"},
		{name: "a pause", applier: helm3, editor: "kubectl-patch", record: `{"f:paused": {}}`, stored: "{paused: true}", manifest: "{}", kept: "spec.paused"},
		{name: "a pause of a NodePool", applier: helm3, editor: "kubectl-patch", record: `{"f:pausedUntil": {}}`, stored: `{pausedUntil: "true"}`, manifest: "{}", kept: "spec.pausedUntil"},
		{name: "a strategy of v1beta1", applier: helm3, editor: "k9s", record: `{"f:strategy": {".": {}, "f:type": {}}}`, stored: "{strategy: {type: OnDelete}}", manifest: "{}", kept: "spec.strategy"},
		{name: "the name of a hold in another section", applier: helm3, editor: "kubectl-edit", record: `{"f:agent": {"f:strategy": {}}}`, stored: "{agent: {strategy: a}}", manifest: "{agent: {}}", removed: "spec.agent.strategy"},
		{name: "a field in the chart's empty section", applier: helm3, editor: "kubectl-edit", record: `{"f:agent": {"f:zone": {}}}`, stored: "{agent: {zone: a}}", manifest: "{agent: {}}", removed: "spec.agent.zone"},
		{name: "another item of an atomic list", applier: helm3, editor: "kubectl-edit", record: setCommand, stored: "{commands: [sync, date]}", manifest: "{commands: [sync]}", removed: "spec.commands"},
		{name: "a key in a keyed list", applier: helm3, editor: "kubectl-edit", record: setItemKey, stored: "{pools: [{name: web, zone: a}]}", manifest: "{pools: [{name: web}]}", removed: "spec.pools[0].zone"},
		{
			name: "an argument that was set as a list item of v1beta2", applier: helm3,
			editor: "kubectl-edit", record: `{"f:extraArgs": {'k:{"name":"v","value":"4"}': {".": {}}}}`,
			stored: `{extraArgs: {profiling: "false", v: "4"}}`, manifest: `{extraArgs: {profiling: "false"}}`, removed: "spec.extraArgs.v",
		},
		{
			name: "a client-side apply keeps a field outside lists", applier: "manager: argocd-controller, operation: Update", lastApplied: "{}",
			editor: "kubectl-edit", record: setCommand, stored: "{commands: [date]}", manifest: "{}", kept: "spec.commands",
		},
		{
			name: "a client-side apply replaces even a keyed list", applier: "manager: argocd-controller, operation: Update", lastApplied: "{pools: [{name: web}]}",
			editor: "kubectl-edit", record: setItemKey, stored: "{pools: [{name: web, zone: a, size: 1}]}", manifest: "{pools: [{name: web}]}",
			removed: "spec.pools[0].zone", kept: "spec.pools[0].size",
		},
		{
			name: "a server-side apply merges a keyed list", applier: "manager: argocd-controller, operation: Apply",
			editor: "kubectl-edit", record: setItemKey, stored: "{pools: [{name: web, zone: a}]}", manifest: "{pools: [{name: web}]}", kept: "spec.pools[0].zone",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			var annotation string
			if test.lastApplied != "" {
				annotation = model.LastApplied + ": '{apiVersion: a/v1, spec: " + test.lastApplied + "}'"
			}
			stored := object(t, `
apiVersion: a/v1
spec: `+test.stored+`
metadata:
  annotations: {`+annotation+`}
  managedFields:
  - {`+test.applier+`, apiVersion: a/v1, fieldsV1: {"f:spec": {"f:agent": {}, "f:pools": {'k:{"name":"web"}': {"f:name": {}}}}}}
  - {manager: `+test.editor+`, operation: Update, apiVersion: a/v1, fieldsV1: {"f:spec": `+test.record+`}}`)
			manifest := object(t, "{apiVersion: a/v1, spec: "+test.manifest+"}")

			var removed []ManualEdit
			if test.removed != "" {
				removed = append(removed, ManualEdit{Path: test.removed, Manager: test.editor, AppliedByHelm3: test.lastApplied == ""})
			}
			assert.ElementsMatch(t, removed, ManualEdits(stored, manifest))

			var kept []string
			if test.kept != "" {
				kept = append(kept, test.kept)
			}
			unowned := Of(stored, nil).Get("spec").Unowned(stored.Find("spec"), manifest.Find("spec"))
			assert.ElementsMatch(t, kept, lists.Map(unowned, Field.Path))
		})
	}
}
