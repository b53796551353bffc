package crd

import (
	"strings"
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

const farmPools = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: farmpools.infrastructure.cluster.x-k8s.io}
spec:
  group: infrastructure.cluster.x-k8s.io
  names: {kind: FarmPool, plural: farmpools}
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              disk: {type: integer, default: 20, minimum: 10}
              zone:
                type: string
                x-kubernetes-validations: [{rule: self == oldSelf, message: is immutable}]
`

func TestSchemaOfADefinition(t *testing.T) {
	pool := func(spec string) *model.Object {
		return object(t, "{apiVersion: infrastructure.cluster.x-k8s.io/v1, kind: FarmPool, metadata: {name: a}, spec: {"+spec+"}}")
	}
	old := pool("zone: a")
	schema := NewCatalog([]*model.Object{object(t, farmPools)}).For(old)
	require.NotNil(t, schema)

	require.Equal(t, "20", schema.Default(old).Find("spec", "disk").Text())
	require.Equal(t, []string{"spec.zome"}, schema.UnknownFields(pool("zome: a")))
	require.Empty(t, schema.Validate(pool("zone: a, disk: 30"), old))
	require.Empty(t, schema.Validate(pool("zone: b"), nil), "a creation")
	require.Len(t, schema.Validate(pool("zone: b"), old), 1)
	require.Len(t, schema.Validate(pool("zone: a, disk: 5"), old), 1)
}

func TestBuiltInValidationRules(t *testing.T) {
	config := func(secondName string) *model.Object {
		return object(t, `{apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfig, metadata: {name: a}, spec: {joinConfiguration: {nodeRegistration: {
  kubeletExtraArgs: [{name: v, value: "1"}, {name: `+secondName+`, value: "2"}]}}}}`)
	}
	valid, repeated := config("max-pods"), config("v")
	schema := NewCatalog(nil).For(valid)
	want := []Violation{{"spec.joinConfiguration.nodeRegistration.kubeletExtraArgs", "kubeletExtraArgs name must be unique"}}
	require.Empty(t, schema.Validate(valid, nil))
	require.Equal(t, want, schema.Validate(repeated, valid))

	generated, _ := Unstructured(repeated)
	require.Equal(t, want, BrokenRules(generated))
}

func TestTablesAreNeverLost(t *testing.T) {
	for _, text := range []string{generatedTable, supplementTable} {
		withCRLF := rowsByKind("table", strings.ReplaceAll(text, "\n", "\r\n"))
		require.Contains(t, withCRLF, "hypershift.openshift.io/v1beta1 NodePool")
		require.Equal(t, rowsByKind("table", text), withCRLF)
	}
	require.Panics(t, func() { rowsByKind("table", "# Only\n# comments.\n") })
}

// supplement.txt gives the reason.
func TestAzureValuesOfOlderOperatorsStayValid(t *testing.T) {
	azure := parseTables("hypershift.openshift.io/v1beta1", "NodePool").findOrAdd("spec.platform.azure")

	require.Contains(t, azure.findOrAdd("osDisk.diskStorageAccountType").Enum, "UltraSSD_LRS")
	require.Equal(t, 65536, *azure.findOrAdd("osDisk.sizeGiB").Maximum)
	require.ElementsMatch(t, []string{"Managed", "UserManaged", "Disabled"}, azure.findOrAdd("diagnostics.storageAccountType").Enum)
}
