package ownership

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestAppliedTo(t *testing.T) {
	parse := func(text string) *model.Object {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(text), &node))
		return model.NewObject(&node, model.Origin{})
	}
	for name, test := range map[string]struct{ operation, owned, ofOthers, stored, next, want, doubtful string }{
		"a default":           {owned: `"f:a": {}`, stored: `a: 1, b: 2`, next: `a: 1`, want: `{"a": 1}`},
		"an edit":             {owned: `"f:a": {}`, stored: `a: 1`, next: `a: 2`, want: `{"a": 1}`},
		"a removed field":     {owned: `"f:a": {}, "f:b": {}`, stored: `a: 1, b: 2`, next: `a: 1`, want: `{"a": 1, "b": 2}`},
		"an added field":      {owned: `"f:a": {}`, stored: `a: 1`, next: `a: 1, b: false`, want: `{"a": 1}`},
		"a dropped zero":      {owned: `"f:a": {}, "f:b": {}`, stored: `a: 1`, next: `a: 1, b: false`, want: `{"a": 1, "b": false}`},
		"canonical values":    {owned: `"f:a": {}, "f:b": {}`, stored: `a: 500m, b: 1h0m0s`, next: `a: 0.5, b: 1h`, want: `{"a": 0.5, "b": "1h"}`},
		"an injected item":    {owned: `"f:a": {'k:{"id":1}': {"f:id": {}}}`, stored: `a: [{id: 0}, {id: 1, b: 2}]`, next: `a: [{id: 1}]`, want: `{"a": [{"id": 1}]}`},
		"a removed item":      {owned: `"f:a": {}`, stored: `a: [1, 2]`, next: `a: [1]`, want: `{"a": [1, 2]}`},
		"in an atomic list":   {owned: `"f:a": {}`, stored: `a: [{id: 1, b: 2}]`, next: `a: [{id: 1}]`, want: `{"a": [{"id": 1}]}`, doubtful: "spec.a[0].b"},
		"taken over":          {owned: `"f:b": {}`, ofOthers: `"f:a": {}`, stored: `a: 9`, next: `a: 1`, want: `{"a": 1}`, doubtful: "spec.a"},
		"created by a client": {operation: "Update", owned: `"f:a": {}, "f:b": {}`, stored: `a: 1, b: 2`, next: `a: 1`, want: `{"a": 1}`, doubtful: "spec.b"},
	} {
		t.Run(name, func(t *testing.T) {
			stored := parse(fmt.Sprintf(`{apiVersion: a/v1, kind: A, spec: {%s}, metadata: {managedFields: [
{apiVersion: a/v1, operation: %s, fieldsV1: {"f:metadata": {"f:annotations": {"f:version": {}}}, "f:spec": {%s}}},
{apiVersion: a/v1, operation: Update, fieldsV1: {"f:spec": {%s}}}]}}`, test.stored, cmp.Or(test.operation, "Apply"), test.owned, test.ofOthers))
			next := parse(`{apiVersion: a/v1, kind: A, metadata: {}, spec: {` + test.next + `}}`)

			applied := AppliedTo(stored, "version", next.Value)
			got, err := json.Marshal(applied.Manifest)
			require.NoError(t, err)
			assert.JSONEq(t, `{"apiVersion": "a/v1", "kind": "A", "metadata": {}, "spec": `+test.want+`}`, string(got))
			assert.Equal(t, test.doubtful, strings.Join(applied.Doubtful, " "))
		})
	}
}
