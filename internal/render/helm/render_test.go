package helm

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

type files map[string]string

func (f files) in(dir string) fstest.MapFS {
	fsys := fstest.MapFS{}
	for name, text := range f {
		fsys[dir+name] = &fstest.MapFile{Data: []byte(text)}
	}
	return fsys
}

func chartYAML(name string) string { return "apiVersion: v2\nname: " + name + "\nversion: 1.0.0\n" }

func load(t testing.TB, f files) *Chart {
	t.Helper()
	if f["Chart.yaml"] == "" {
		f["Chart.yaml"] = chartYAML("pool")
	}
	c, err := Load(t.Context(), f.in("c/"), "c", nil)
	require.NoError(t, err)
	return c
}

func renderOne(t *testing.T, template string, release Release) Manifest {
	t.Helper()
	out, err := load(t, files{"templates/a.yaml": template}).Render(t.Context(), release)
	require.NoError(t, err)
	require.Len(t, out.Manifests, 1)
	return out.Manifests[0]
}

func renderError(t *testing.T, f files, release Release) *manifest.Error {
	t.Helper()
	_, err := load(t, f).Render(t.Context(), release)
	var e *manifest.Error
	require.ErrorAs(t, err, &e)
	return e
}

func TestRenderListsManifestsAndEmptyTemplates(t *testing.T) {
	c := load(t, files{
		"Chart.yaml":                  chartYAML("pool") + "dependencies: [{name: sub, version: 1.0.0, condition: sub.enabled}]",
		"values.yaml":                 "a: 1\nb: 2",
		"crds/crd.yaml":               "kind: CustomResourceDefinition\n",
		"templates/a.yaml":            "v: {{ .Values.a }}/{{ .Values.b }}/{{ .Chart.Version }}/{{ .Release.IsUpgrade }}",
		"templates/comment.yaml":      "---\n# nothing\n",
		"templates/_helpers.tpl":      "",
		"templates/NOTES.txt":         "Installed.",
		"charts/sub/Chart.yaml":       chartYAML("sub"),
		"charts/sub/values.yaml":      "enabled: false",
		"charts/sub/templates/b.yaml": "{{ broken",
	})
	out, err := c.Render(t.Context(), Release{Defaults: map[string]any{"a": 3}, Version: "1.0.0+abc", IncludeCRDs: true, Upgrade: true})
	require.NoError(t, err)
	assert.Equal(t, &Output{
		Manifests: []Manifest{
			{Template: "c/crds/crd.yaml", Text: []byte("kind: CustomResourceDefinition\n")},
			{Template: "c/templates/a.yaml", Text: []byte("v: 3//1.0.0+abc/true\n")},
		},
		Empty: []string{"c/charts/sub/templates/b.yaml", "c/templates/comment.yaml"},
	}, out)
	assert.Equal(t, "1.0.0", c.Version())
}

func TestReleasesDoNotAffectEachOther(t *testing.T) {
	c := load(t, files{
		"Chart.yaml":                  chartYAML("pool") + "dependencies: [{name: sub, version: 1.0.0, alias: x}]",
		"values.schema.json":          `{"required": ["x"]}`,
		"charts/sub/Chart.yaml":       chartYAML("sub"),
		"charts/sub/templates/a.yaml": `v: {{ .Values.last }}{{ $_ := set .Values "last" .Release.Name }}{{ .Values.last }}`,
	})
	values := map[string]any{"x": map[string]any{}}
	var wg sync.WaitGroup
	for i := range 20 {
		wg.Go(func() {
			out, err := c.Render(t.Context(), Release{Name: fmt.Sprint(i), Values: values})
			if assert.NoError(t, err) {
				assert.Equal(t, []Manifest{{Template: "c/charts/sub/templates/a.yaml", Text: fmt.Appendln(nil, "v:", i)}}, out.Manifests)
			}
		})
	}
	wg.Wait()
}

func TestRandomFunctionsAreFixedAndHaveAVariant(t *testing.T) {
	for _, expression := range []string{
		`randAlphaNum 1 | lower`, `randNumeric 3`, `randBytes 8`, `randInt 0 2`, `uuidv4 | trunc 1`, `shuffle "ab"`,
		`now | date "01"`, `date "2006" "text"`, `ago 5`, `htpasswd "a" "b"`, `encryptAES "a" "b"`, `genPrivateKey "rsa"`,
		`(genSignedCert "a" nil nil 1 (genCA "ca" 1)).Key`, `keys (dict "a" 1 "b" 2)`, `tpl "{{ randAlpha 5 }}" .`,
	} {
		template := "v: {{ " + expression + " | quote }}"
		m := renderOne(t, template, Release{})
		assert.Equal(t, m, renderOne(t, template, Release{}), expression)
		assert.NotEmpty(t, m.RandomVariant, expression)
		assert.False(t, m.Uncertain, expression)
	}
	for _, expression := range []string{`keys (dict "a" 1 "b" 2) | sortAlpha`, `"set" | default (randAlpha 5)`, `date "2006" 0`, `.Release.Revision`} {
		assert.Nil(t, renderOne(t, "v: {{ "+expression+" }}", Release{}).RandomVariant, expression)
	}
	assert.NotNil(t, renderOne(t, "v: {{ .Release.Revision }}", Release{Upgrade: true}).RandomVariant)
}

func TestErrorsNameTheLineAndTheCause(t *testing.T) {
	const helpers = "{{/*\n\n*/}}\n{{- define \"h\" -}}\n{{ .Values.a.b }}\n{{- end }}"
	for action, want := range map[string]manifest.Error{
		`required "set a" .Values.a`: {Position: model.Position{File: "c/templates/a.yaml", Line: 3}, Problem: "set a", Err: ErrMissingValues},
		`include "h" .`:              {Position: model.Position{File: "c/templates/_h.tpl", Line: 5}, Problem: ".Values.a.b: nil pointer evaluating interface {}.b", Err: ErrMissingValues},
		`tpl "{{ .Values.a.b }}" .`:  {Position: model.Position{File: "c/templates/a.yaml", Line: 3}, Problem: "nil pointer evaluating interface {}.b", Err: ErrMissingValues},
		`env "HOME"`:                 {Position: model.Position{File: "c/templates/a.yaml", Line: 3}, Problem: `function "env" not defined`, Err: ErrChart},
		`end`:                        {Position: model.Position{File: "c/templates/a.yaml", Line: 3}, Problem: "unexpected {{end}}", Err: ErrChart},
		`div 1 0`:                    {Position: model.Position{File: "c/templates/a.yaml", Line: 3}, Problem: "div 1 0: error calling div: runtime error: integer divide by zero", Err: ErrChart},
	} {
		assert.Equal(t, want, *renderError(t, files{"templates/_h.tpl": helpers, "templates/a.yaml": "a: {{ 1 -}}\n\n{{ " + action + " }}"}, Release{}))
	}
}

func TestErrorsHideSensitiveValues(t *testing.T) {
	release := Release{Values: map[string]any{"s": "hunter2-{{ swordfish"}, Sensitive: []string{"hunter2-{{ swordfish"}}
	for _, f := range []files{
		{"templates/a.yaml": `{{ fail (printf "bad: %s" .Values.s) }}`},
		{"templates/a.yaml": `{{ fail (.Values.s | trunc 6 | upper) }}`},
		{"templates/a.yaml": `{{ tpl .Values.s . }}`},
		{"templates/a.yaml": `{{ include (upper .Values.s) . }}`},
		{"templates/a.yaml": `{{ range .Values.s }}{{ end }}`},
		{"values.schema.json": `{"properties": {"s": {"pattern": "^x"}}}`},
		{"charts/s/Chart.yaml": chartYAML("s")},
	} {
		assert.NotRegexp(t, `(?i)hunter|swordfish`, renderError(t, f, release).Error())
	}
}

func TestSchemaIsCheckedWithoutRemoteReferences(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the schema was downloaded") }))
	defer server.Close()
	f := files{"values.schema.json": fmt.Sprintf(`{"required": ["a"], "properties": {"a": {"$ref": "%s/s.json#/x"}}}`, server.URL)}
	assert.Equal(t, &manifest.Error{
		Position: model.Position{File: "c/values.schema.json"}, Err: ErrMissingValues,
		Problem: "the values do not match the schema: top level: missing property 'a'",
	}, renderError(t, f, Release{}))
	_, err := load(t, f).Render(t.Context(), Release{SkipSchema: true})
	require.NoError(t, err)

	for _, schema := range []string{`{"properties": {"a": {"$ref": "URL#/x"}}}`, `{"$schema": "URL"}`, `{"$ref": "URL", "required": ["absent"]}`, `{"oneOf": [{"$ref": "URL/a"}, {"$ref": "URL/b"}]}`} {
		c := load(t, files{"values.schema.json": strings.ReplaceAll(schema, "URL", server.URL)})
		_, err := c.Render(t.Context(), Release{Values: map[string]any{"a": 1}})
		assert.NoError(t, err, schema)
	}
}

func TestRunawayTemplatesAreRefused(t *testing.T) {
	const cycle = `{{ $d := dict }}{{ $_ := set $d "d" $d }}`
	for name, template := range map[string]string{
		"empty loop":      `{{ range 99999999999 }}{{ end }}`,
		"loop in tpl":     `{{ tpl "{{ range 99999999999 }}{{ continue }}{{ end }}" . }}`,
		"include":         `{{ define "r" }}{{ include "r" . }}{{ end }}{{ include "r" . }}`,
		"template":        `{{ define "r" }}{{ template "r" }}{{ end }}{{ template "r" }}`,
		"tpl":             `{{ $t := "{{ tpl .t . }}" }}{{ tpl $t (dict "t" $t) }}`,
		"text":            `{{ range 99999 }}` + strings.Repeat("x", 9999) + `{{ end }}`,
		"printed values":  `{{ $s := repeat 999999 "x" }}{{ range 9999 }}{{ $s }}{{ end }}`,
		"doubled string":  `{{ $s := "x" }}{{ range 99 }}{{ $s = print $s $s }}{{ end }}`,
		"doubled list":    `{{ $l := list 1 }}{{ range 99 }}{{ $l = concat $l $l }}{{ end }}`,
		"shared lists":    `{{ $l := list }}{{ range 99 }}{{ $l = list $l $l }}{{ end }}{{ toYaml $l }}`,
		"retained values": `{{ $l := list }}{{ range 9999 }}{{ $l = append $l (repeat 999999 "x") }}{{ end }}`,
		"printed cycle":   cycle + `{{ $d }}`,
		"copied cycle":    cycle + `{{ $_ := deepCopy $d }}`,
		"merged cycle":    cycle + `{{ $_ := merge dict $d $d }}`,
		"until":           `{{ until 999999999 }}`,
		"seq":             `{{ seq 999999999 }}`,
		"repeat":          `{{ repeat 999999999 "x" }}`,
		"indent":          `{{ indent 999999999 "x" }}`,
		"random":          `{{ randAlpha 999999999 }}`,
		"replace":         `{{ $s := repeat 30000 "x" }}{{ replace "" $s $s }}`,
		"regex":           `{{ $s := repeat 30000 "x" }}{{ regexReplaceAll "." $s $s }}`,
		"printf":          `{{ printf "%999999d" (until 999) }}`,
		"YAML aliases":    `{{ print "- &a " (repeat 999999 "x") (repeat 500 "\n- *a") | fromYamlArray }}`,
		"many objects":    `{{ repeat 300000 "---\na: 1\n" }}`,
		"repeated search": `{{ $s := repeat 999999 "x" }}{{ range 99999 }}{{ $_ := contains "y" $s }}{{ end }}`,
		"uniq":            `{{ uniq (until 99999) }}`,
		"fromYaml":        `{{ repeat 999999 "- 1\n" | fromYamlArray }}`,
	} {
		t.Run(name, func(t *testing.T) {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			e := renderError(t, files{"templates/a.yaml": template}, Release{})
			runtime.ReadMemStats(&after)
			assert.ErrorIs(t, e, ErrLimit, e.Problem)
			assert.Contains(t, e.Problem, "the plugin stopped at one of its own limits: ")
			assert.NotContains(t, e.Problem, "CPU time")
			assert.Equal(t, "c/templates/a.yaml", e.File)
			assert.Less(t, after.Sys-before.Sys, uint64(400<<20))
		})
	}
}

func TestRememberedResultsAreNotModified(t *testing.T) {
	const template = `{{ range until 2 }}{{ $m := fromYaml "a: {b: 1}" }}
v{{ . }}: {{ tpl "{{ .a.b }}" $m }}{{ $_ := set $m.a "b" 2 }}{{ end }}`
	release := Release{Overrides: map[string]any{}}
	fast := renderOne(t, template, release)
	assert.Contains(t, string(fast.Text), "v0: 1\nv1: 1\n")
	shortcut.Without(func() { assert.Equal(t, fast, renderOne(t, template, release)) })
}

func TestTextOnlyGivesTheSameText(t *testing.T) {
	const template = `v: {{ randAlpha 5 }}{{ keys (dict "a" 1 "b" 2) }}{{ .Values.a }}{{ lookup "v1" "ConfigMap" "a" "b" }}`
	release := Release{Overrides: map[string]any{}, Lookup: noAnswer}
	whole := renderOne(t, template, release)
	release.TextOnly = true
	text := renderOne(t, template, release)
	assert.Equal(t, whole.Text, text.Text)
	assert.NotNil(t, whole.RandomVariant)
	assert.Nil(t, text.RandomVariant)
}

func TestLimitWithOtherRandomValuesIsNamed(t *testing.T) {
	out, err := load(t, files{"templates/a.yaml": `v: {{ until (randInt 1 999999999) }}`}).Render(t.Context(), Release{})
	require.NoError(t, err)
	assert.True(t, out.Manifests[0].Uncertain)
	assert.Contains(t, out.Failures.WithOtherRandomValues, "the limit of 16 MiB")
}

func TestExponentialSchemaIsRefused(t *testing.T) {
	schema := `{"$ref": "#/$defs/0", "$defs": {`
	for i := range 50 {
		schema += fmt.Sprintf(`"%d": {"allOf": [{"$ref": "#/$defs/%d"}, {"$ref": "#/$defs/%[2]d"}]},`, i, i+1)
	}
	e := renderError(t, files{"values.schema.json": schema + `"50": {}}}`}, Release{})
	assert.ErrorIs(t, e, ErrLimit)
	assert.Equal(t, "c/values.schema.json", e.File)
}

func TestContextThatContainsItselfCanBePassedOn(t *testing.T) {
	m := renderOne(t, `{{ $_ := set $ "root" $ }}v: {{ (merge (dict "a" (list $)) $).root.Release.Name }}`, Release{})
	assert.Equal(t, "v: release-name\n", string(m.Text))
}

func TestRenderIsCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := load(t, files{}).Render(ctx, Release{})
	assert.ErrorIs(t, err, context.Canceled)
}
