package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestClassifyField(t *testing.T) {
	pool := model.GroupKind{Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"}
	widget := model.GroupKind{Group: "example.com", Kind: "Widget"}
	type result struct {
		token, layout               string
		assumed, needsMask, mayRoll bool
	}

	for name, tc := range map[string]struct {
		kind    model.GroupKind
		path    string
		cause   partial.Source
		standIn bool
		want    result // zero for a field without a mark
	}{
		"a known field": {
			kind: pool, path: "spec.version",
		},
		"a random value is marked elsewhere": {
			kind: pool, path: "spec.version", cause: partial.Random,
		},
		"a pause that may be overridden": {
			kind: pool, path: "spec.paused", cause: partial.Assumed,
		},
		"a value that may be overridden is probable": {
			kind: pool, path: "spec.version", cause: partial.Assumed,
			want: result{token: "token", layout: "layout", assumed: true},
		},
		"an encrypted version": {
			kind: pool, path: "spec.version", cause: partial.Encrypted, standIn: true,
			want: result{token: "token", layout: "layout", needsMask: true, mayRoll: true},
		},
		"an encrypted size rolls nothing": {
			kind: pool, path: "spec.replicas", cause: partial.Encrypted, standIn: true,
			want: result{token: "token", layout: "layout", needsMask: true},
		},
		"a name is not masked": {
			kind: pool, path: "metadata.name", cause: partial.Encrypted, standIn: true,
			want: result{token: "token", layout: "layout", mayRoll: true},
		},
		"a lookup changes with the release": {
			kind: pool, path: "spec.version", cause: partial.Lookup,
			want: result{token: "release", layout: "layout", mayRoll: true},
		},
		"an encrypted branch has no stored token": {
			kind: pool, path: "spec.version", cause: partial.EncryptedBranch,
			want: result{layout: "tokenlayout", mayRoll: true},
		},
		"an encrypted branch in a ConfigMap of a pool": {
			kind: manifest.ConfigMap, path: "data.config", cause: partial.EncryptedBranch,
			want: result{token: "release", layout: "layout", mayRoll: true},
		},
		"a lookup in an unknown kind": {
			kind: widget, path: "spec.version", cause: partial.Lookup, standIn: true,
			want: result{token: "release", layout: "layout"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			field := partial.Field{Path: manifest.SplitPath(tc.path), Token: "token", Layout: "layout", Causes: partial.Causes{Sources: tc.cause}, StandIn: tc.standIn}
			root := &yaml.Node{Kind: yaml.MappingNode}
			manifest.SetAt(root, field.Path, manifest.StringNode("rendered"))
			object := objectFacts{kind: tc.kind, value: model.NewValue(root), changeDigest: "release", mayReplaceMachines: func() bool { return tc.kind != widget }}

			class, isUnknown := classifyField(field, object)
			assert.Equal(t, tc.want != result{}, isUnknown)
			assert.Equal(t, tc.want, result{class.mark.Token, class.mark.Layout, class.mark.Assumed, class.needsMask, class.mayRoll})
		})
	}
}
