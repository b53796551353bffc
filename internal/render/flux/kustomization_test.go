package flux_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

func TestWhichFilesAScanTakes(t *testing.T) {
	for name, tc := range map[string]struct {
		files string
		want  []string
	}{
		"YAML files at any depth":             {file("pools/a.yaml", pool("a")) + file("pools/x/y/b.yml", pool("b")), []string{"a", "b"}},
		"no JSON":                             {file("pools/a.yaml", pool("a")) + file("pools/b.json", pool("b")), []string{"a"}},
		"no YAML that is no object":           {file("pools/a.yaml", pool("a")) + file("pools/values.yaml", "size: a"), []string{"a"}},
		"a subfolder as its kustomization is": {file("pools/x/kustomization.yaml", "{resources: [a.yaml], namePrefix: x-}") + file("pools/x/a.yaml", pool("a")) + file("pools/x/b.yaml", pool("b")), []string{"x-a"}},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, delivered(unitOf(t, kustomization("")+tc.files))) })
	}
	t.Run("YAML that is no object is no input", func(t *testing.T) {
		assert.Equal(t, []string{"pools/a.yaml"}, unitOf(t, kustomization("")+file("pools/a.yaml", pool("a"))+file("pools/values.yaml", "size: a")).InputFiles)
	})
	t.Run("a broken file fails the build", func(t *testing.T) {
		assert.False(t, unitOf(t, kustomization("")+file("pools/a.yaml", pool("a"))+file("pools/b.yaml", "a: [")).Rendered())
	})
}

func TestPatchesOfAKustomization(t *testing.T) {
	pools, patched := file("pools/a.yaml", workers), []string{"default/workers {replicas:2}"}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"patchesStrategicMerge": {Files: kustomization("patchesStrategicMerge: ["+twoReplicas+"]") + pools, Want: patched},
		"patchesJson6902": {
			Files: kustomization("patchesJson6902: [{target: {kind: MachineDeployment, name: workers}, patch: [{op: replace, path: /spec/replicas, value: 2}]}]") + pools, Want: patched,
		},
	})
}

func TestCommonMetadataOverridesOnlyItsOwnKeys(t *testing.T) {
	const common = "commonMetadata: {labels: {a: common}, annotations: {c: common}}"
	labelled := pool("a, labels: {a: own, b: own}")
	for name, files := range map[string]string{
		"of a Kustomization": kustomization(common) + file("pools/a.yaml", labelled),
		"of a HelmRelease":   localRelease(labelled, "", common),
	} {
		t.Run(name, func(t *testing.T) {
			metadata := unitOf(t, files).Objects[0].Find("metadata")
			assert.Equal(t, "common", metadata.Find("labels", "a").Text())
			assert.Equal(t, "own", metadata.Find("labels", "b").Text())
			assert.Equal(t, "common", metadata.Find("annotations", "c").Text())
		})
	}
}
