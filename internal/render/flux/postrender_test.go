package flux_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const twoReplicas = "{apiVersion: cluster.x-k8s.io/v1, kind: MachineDeployment, metadata: {name: workers}, spec: {replicas: 2}}"

func renderer(operation string) string {
	return "{kustomize: {patches: [{target: {kind: MachineDeployment}, patch: '[" + operation + "]'}]}}"
}

func TestPostRenderers(t *testing.T) {
	release := func(renderers string) string { return localRelease(workers, "", "postRenderers: ["+renderers+"]") }
	set := func(replicas string) string {
		return renderer(`{"op": "replace", "path": "/spec/replicas", "value": ` + replicas + `}`)
	}
	patched := []string{"default/workers {replicas:2}"}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"they run in order":           {Files: release(set("3") + ", " + set("2")), Want: patched},
		"a patch may name its object": {Files: release("{kustomize: {patches: [{patch: '" + twoReplicas + "'}]}}"), Want: patched},
		"so may the older field":      {Files: release("{kustomize: {patchesStrategicMerge: [" + twoReplicas + "]}}"), Want: patched},
		"one that fails breaks it":    {Files: release(renderer(`{"op": "remove", "path": "/spec/a/b"}`)), Want: []string{"broken, any objects: ..."}},
		"an empty output stays empty": {Files: localRelease("", "", "postRenderers: ["+set("2")+"]")},
	})
}

func TestAPostRendererKeepsTemplatesAndAnnotations(t *testing.T) {
	files := localRelease(pool("plain"), "", "postRenderers: [{kustomize: {}}]") + file("pool/templates/more.yaml", pool("annotated, annotations: {a: b}"))
	got := map[string]string{}
	for _, o := range unitOf(t, files).Objects {
		metadata, err := manifest.ToJSON(o.Find("metadata"))
		require.NoError(t, err)
		got[o.Origin.Template] = string(metadata)
	}
	assert.JSONEq(t, `{"name": "plain"}`, got["pool/templates/all.yaml"])
	assert.JSONEq(t, `{"name": "annotated", "annotations": {"a": "b"}}`, got["pool/templates/more.yaml"])
}
