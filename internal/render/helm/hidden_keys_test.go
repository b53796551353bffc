package helm

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestOnlyHiddenKeysAreUnknown(t *testing.T) {
	const fields = `apiVersion: v1
kind: A
size: {{ .Values.size }}
user: {{ .Values.registry.user }}
password: {{ .Values.registry.password }}
cloud: {{ dig "a" "url" "none" (.Values.clouds | default dict) }}
zone: {{ .Values.global.zone }}
`
	c := load(t, files{
		"values.yaml":                 "{size: 1, registry: {user: a, password: b}, global: {zone: a}}",
		"templates/a.yaml":            fields,
		"charts/sub/Chart.yaml":       "{apiVersion: v2, name: sub, version: 1.0.0}",
		"charts/sub/templates/a.yaml": "apiVersion: v1\nkind: A\nsubZone: {{ .Values.global.zone }}\n",
	})
	for name, test := range map[string]struct {
		keys, overrides string
		want            []string
	}{
		"a key without a default":  {"clouds", "{}", []string{"cloud"}},
		"a part of one":            {"clouds.a.url", "{}", []string{"cloud"}},
		"a map":                    {"registry", "{}", []string{"password", "user"}},
		"nested keys":              {"registry.password size", "{}", []string{"password", "size"}},
		"a key that nothing reads": {"registry.other", "{}", nil},
		"a later file wins":        {"registry size", "{size: 2, registry: {user: c}}", []string{"password"}},
		"a global value":           {"global.zone", "{}", []string{"subZone", "zone"}},
	} {
		overrides := parseMap(t, test.overrides)
		keys := lists.Map(strings.Fields(test.keys), func(key string) []string { return strings.Split(key, ".") })
		out, err := c.Render(t.Context(), Release{Values: overrides, Overrides: overrides, HiddenKeys: keys})
		require.NoError(t, err, name)

		var unknown []string
		for _, m := range out.Manifests {
			unknown = slices.AppendSeq(unknown, maps.Keys(uncertainFields(m)))
		}
		assert.ElementsMatch(t, test.want, unknown, name)
	}
}
