package variables

import (
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/kustomize/kyaml/yaml"
	kubeyaml "sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func object(t *testing.T, text string) *model.Object {
	root, err := yaml.Parse(text)
	require.NoError(t, err)
	return model.NewObject(root.YNode(), model.Origin{})
}

// Flux serializes a whole object, substitutes, and parses the result. Going value by value
// has to give the same.
func TestFillEqualsSubstitutionInTheWholeDocument(t *testing.T) {
	for _, template := range []string{`${v}`, `"${v}"`, `x-${v}`, `$${v}`, `${unset:=7}`, `${v^^}`, `"a: ${v}"`, `"echo $$ $v\necho ${v}\n"`, `["${v}"]`} {
		for _, value := range []string{"3", "1.30", "true", "yes", "010", "text", "", `"3"`, "[a, b]", "a # b"} {
			text := "apiVersion: v1\nkind: Pool\nmetadata: {name: a}\nspec:\n  field: " + template
			data, err := kubeyaml.YAMLToJSON([]byte(text))
			require.NoError(t, err)
			data, err = kubeyaml.JSONToYAML(data)
			require.NoError(t, err)
			values := map[string]string{"v": value}
			substituted, err := envsubst.Eval(string(data), func(name string) (string, bool) { return values[name], true })
			require.NoError(t, err)
			want, err := kubeyaml.YAMLToJSON([]byte(substituted))
			require.NoError(t, err)

			got, err := manifest.ToJSON(Scope{Flux: values, Complete: true}.Fill(object(t, text)).Value)
			require.NoError(t, err)
			assert.JSONEq(t, string(want), string(got), "%s with %q", template, value)
		}
	}
}

func TestUnknownVariableHidesNoOther(t *testing.T) {
	o := Scope{Flux: map[string]string{"tag": "v2"}}.Fill(object(t, "kind: Pool\nimage: ${registry}/node:${tag}"))
	require.Equal(t, "${registry}/node:v2", o.Get("image").Text())
	require.Equal(t, model.Unsubstituted, o.Placeholders[0].Use)
}
