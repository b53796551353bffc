package ownership

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func object(t *testing.T, text string) *model.Object {
	t.Helper()
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &document))
	return model.NewObject(document.Content[0], model.Origin{})
}

func TestRemoves(t *testing.T) {
	managed := func(manager, operation, version string) string {
		return `managedFields: [{manager: ` + manager + `, operation: ` + operation + `, apiVersion: ` + version + `, fieldsV1: {"f:spec": {"f:replicas": {}}}}]`
	}
	applied := func(spec string) string {
		return `annotations: {` + model.LastApplied + `: '{"apiVersion": "a/v1", "spec": ` + spec + `}'}`
	}
	manifest := object(t, "{apiVersion: a/v1, spec: {}}")
	for metadata, want := range map[string]bool{
		"name: a": false,
		managed("kustomize-controller", "Apply", "a/v1"): true,
		managed("kustomize-controller", "Apply", "a/v2"): true,
		managed("helm", "Update", "a/v1"):                true,
		managed("cluster-autoscaler", "Update", "a/v1"):  false,
		applied(`{"replicas": 3}`):                       true,
		applied(`{}`):                                    false,
	} {
		live := object(t, "{apiVersion: a/v1, metadata: {resourceVersion: '1', "+metadata+"}, spec: {replicas: 3}}")
		require.Equal(t, want, Removes(live, manifest, "spec", "replicas"), metadata)
	}
	require.True(t, Removes(object(t, "{spec: {replicas: 3}}"), manifest, "spec", "replicas"), "an earlier manifest")
}
