package partial

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// uncertainFields lists the paths of the fields that depend on an unknown value.
func uncertainFields(d Document) (paths []string) {
	for _, f := range d.Fields {
		if f.Causes.Sources != 0 {
			paths = append(paths, strings.Join(f.Path, "."))
		}
	}
	slices.Sort(paths)
	return paths
}

func TestWhichFieldsAreUncertain(t *testing.T) {
	for name, test := range map[string]struct {
		spec string
		want []string
	}{
		"none":                            {"a: {{ len .pools }}", nil},
		"a scalar":                        {"a: 1\n  b: {{ .secret }}\n  c: 1", []string{"spec.b"}},
		"a quoted key":                    {`"a: b": {{ .secret }}`, []string{"spec.a: b"}},
		"an item":                         {"a:\n  - x\n  - b: 1\n    c: {{ .secret }}", []string{"spec.a.1.c"}},
		"an item of an item":              {"a:\n  - - x\n    - y{{ .secret }}", []string{"spec.a.0.1"}},
		"a line of a block":               {"a: |\n    b: {{ .secret }}\n  c: 1", []string{"spec.a"}},
		"a line of a quoted text":         {"a: \"x\n    b: {{ .secret }}\"\n  c: 1", []string{"spec.a"}},
		"a comment":                       {"a: 1\n  # {{ .secret }}", nil},
		"a branch that is taken":          {"a: 1\n  {{- if .on }}\n  b: 1\n  {{- end }}\n  c: 1", []string{"spec.b"}},
		"a branch that is not taken":      {"a: 1\n  {{- if not .on }}\n  b: 1\n  {{- end }}\n  c: 1", []string{"spec.b"}},
		"an item that is not rendered":    {"a:\n  - x\n  {{- if not .on }}\n  - b: 1\n  {{- end }}", []string{"spec.a.-"}},
		"a branch within a line":          {"a: x{{ if not .on }}y{{ end }}z\n  b: 1", []string{"spec.a"}},
		"a hidden key":                    {"a:\n    {{ .secret }}: 1\n  b: 1", []string{"spec.a", "spec.a.hidden"}},
		"an entry of an encoded map":      {`{{- dict "a" 1 "b" (list 1 .secret) | toYaml | nindent 2 }}`, []string{"spec.b.1"}},
		"further entries of such a map":   {`a: {{ toYaml .open.web | nindent 4 }}`, []string{"spec.a", "spec.a.size"}},
		"a line whose parent is optional": {"a:\n  {{- if .on }}\n  b:\n  {{- end }}\n    c: 1", []string{"spec", "spec.b"}},
		"a key that a branch repeats":     {"a:\n    b: 1\n  {{- if .on }}\n  a: 1\n  {{- end }}\n  c: 1", []string{"spec.a", "spec.a.b"}},
		"a hidden text after other keys":  {"a: 1\n  {{ .secret }}", []string{"spec"}},
		"an alias":                        {"a: &x\n    b: {{ .secret }}\n  c: &y 1\n  d: *x\n  e: *y", []string{"spec.a.b", "spec.d"}},
	} {
		t.Run(name, func(t *testing.T) {
			d := oneDocument(t, "kind: A\nspec:\n  "+test.spec+"\n")
			assert.Equal(t, test.want, uncertainFields(d))
			assert.Equal(t, test.want != nil, d.Uncertain())
		})
	}
}

func TestWhyAFieldIsUncertain(t *testing.T) {
	for name, test := range map[string]struct {
		field   string
		sources Source
		standIn bool
	}{
		"an encrypted value":              {"{{ .secret }}", Encrypted, true},
		"a branch on one":                 {"{{ if .on }}a{{ end }}", Encrypted | EncryptedBranch, true},
		"a value that may be overridden":  {"{{ .open.web.size }}", Assumed, false},
		"a branch on such a value":        {"{{ if .open.web.size }}a{{ end }}", Assumed, false},
		"one that has no visible value":   {`{{ required "set it" .open.none }}`, Assumed, true},
		"a function that fails with that": {"{{ upper .open.none }}", Assumed, true},
	} {
		t.Run(name, func(t *testing.T) {
			fields := oneDocument(t, "kind: A\nv: "+test.field).Fields
			require.Len(t, fields, 2)
			assert.Equal(t, test.sources, fields[1].Causes.Sources)
			assert.Equal(t, test.standIn, fields[1].StandIn)
		})
	}
}

func TestADocumentInABranch(t *testing.T) {
	documents, err := evaluate(t, "kind: A\n{{- if .on }}\n---\nkind: B\nkind: B\n{{- else }}\n---\nkind: C\n{{- end }}\n")
	require.NoError(t, err)
	require.Len(t, documents, 3)
	assert.False(t, documents[0].Uncertain())
	for i, text := range map[int]string{1: "kind: B\nkind: B", 2: ""} {
		assert.Equal(t, text, strings.TrimSpace(documents[i].Text))
		assert.True(t, documents[i].Guard.Causes.Has(EncryptedBranch))
		assert.Empty(t, uncertainFields(documents[i]), "its fields are known, given that it exists")
	}
}

func TestNameOfADocument(t *testing.T) {
	for metadata, want := range map[string]Scalar{
		"\n  name: 'web' # a comment":                  {Text: "web"},
		" {name: web, namespace: a}":                   {Text: "web"},
		"\n  labels:\n    name: a\n  name: web":        {Text: "web"},
		"\n  name: web-{{ .secret }}":                  {Text: "web-hidden", Computed: true},
		"\n  name: {{ if .on }}a{{ else }}a2{{ end }}": {Text: "a", Computed: true},
	} {
		assert.Equal(t, want, oneDocument(t, "kind: A\nmetadata:"+metadata+"\n").Name, metadata)
	}
}
