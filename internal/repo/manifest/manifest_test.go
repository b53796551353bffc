package manifest

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func object(t *testing.T, text string) *model.Object {
	t.Helper()
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &document))
	return model.NewObject(document.Content[0], model.Origin{})
}

func TestEqual(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"{a: 1, b: [x]}", "b:\n- 'x'\na: 1"}: true,
		{"{a: 1}", "{a: '1'}"}:                false,
		{"{a: yes}", "{a: 'yes'}"}:            false,
		{"{a: [x, y]}", "{a: [y, x]}"}:        false,
	} {
		require.Equal(t, want, Equal(object(t, pair[0]), object(t, pair[1])), pair)
	}
}

func TestHashSeparatesParts(t *testing.T) {
	require.NotEqual(t, Hash("ab", "c"), Hash("a", "bc"))
}

func TestEditedLeavesTheOriginal(t *testing.T) {
	o := object(t, `{spec: {list: [{"a.b": x}]}}`)
	keys := SplitPath(`spec.list[0]["a.b"]`)
	edited := model.EditedCopy(o, func(root *yaml.Node) { SetAt(root, keys, StringNode("y")) })
	require.Equal(t, "y", ValueAt(edited.Value, keys).Text())
	require.Equal(t, "x", ValueAt(o.Value, keys).Text())
}

func TestUsersOfATemplateOfAProviderSubgroup(t *testing.T) {
	const group = "vmware.infrastructure." + wellknown.ClusterAPIGroup
	class := object(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: ClusterClass, metadata: {name: c},
		spec: {infrastructure: {templateRef: {apiVersion: `+group+`/v1beta2, kind: VSphereClusterTemplate, name: t}}}}`)
	cluster := object(t, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: a}, spec: {topology: {classRef: {name: c}}}}`)
	template := model.Reference{GroupKind: model.GroupKind{Group: group, Kind: "VSphereClusterTemplate"}, Name: "t"}
	require.True(t, NewDependencies([]*model.Object{class, cluster}).Users(template)[cluster.Reference()])
}
