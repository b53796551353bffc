package chart_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestValuesOfAChartThatNoUnitNames(t *testing.T) {
	sized := pipelinetest.Chart("pool", pool("size: {{ .Values.size }}{{ .Values.suffix }}")) + file("pool/values.yaml", "size: default")
	const defaults, unused = "default/workers {size:default}", "latent, any objects: this file looks like values..."
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"a values file inside it may be used": {Files: sized + file("pool/values-prod.yaml", "other: a"), Want: []string{defaults, unused}},
		"so may one with mostly its keys":     {Files: sized + file("prod/values.yaml", "{size: a, suffix: b, other: c}"), Want: []string{defaults, unused}},
		"not one with half of them":           {Files: sized + file("prod/values.yaml", "{size: a, other: c}"), Want: []string{defaults}},
		"not another file in ci":              {Files: sized + file("pool/ci/a.yaml", "size: a"), Want: []string{defaults}},
		"none matters for an add-on":          {Files: pipelinetest.Chart("web", service) + file("web/values-prod.yaml", "size: a")},
		"a template may read a key with index": {
			Files: pipelinetest.Chart("pool", pool(`size: {{ index .Values "node-size" | default "default" }}`)) + file("prod/values.yaml", "node-size: a"),
			Want:  []string{defaults, unused},
		},
		"or through a variable": {
			Files: pipelinetest.Chart("pool", pool("size: {{ $v := .Values }}{{ $v.size }}")) + file("pool/values.yaml", "size: default") + file("prod/values.yaml", "size: a"),
			Want:  []string{defaults, unused},
		},
		"such a file is reported once": {
			Files: sized + file("pool/values-prod.yaml", "size: c") + file("pool/ci/a-values.yaml", "size: a") + file("pool/ci/b-values.yaml", "size: b"),
			Want:  []string{"default/workers {size:a}", unused, "default/workers {size:b}"},
		},
		"its defaults may give no machines": {
			Files: pipelinetest.Chart("pool", service+when(".Values.on", pool("size: a"))),
			Want:  []string{"latent, any objects: the chart has templates for machines, but renders none of them with the given values"},
		},
	})
	t.Run("those of the user replace all others", func(t *testing.T) {
		files := sized + file("pool/ci/a-values.yaml", "size: a") + file("pool/values-prod.yaml", "size: b")
		all := renderInput(t, pipelinetest.Options(), render.Input{Tree: pipelinetest.Tree(files), Values: []render.File{{Name: "own.yaml", Text: []byte("size: own")}}})
		require.Len(t, all, 1)
		assert.Empty(t, all[0].Gaps)
		assert.Equal(t, "own", all[0].Objects[0].Find("spec", "size").Text())
	})
}

func TestWhichLinesTheDefaultsDoNotExercise(t *testing.T) {
	template := pool("size: a\n{{- if .Values.on }}\n  # a comment\n  zone: north\n{{- end }}")
	files := pipelinetest.Chart("pool", template) + file("pool/templates/_names.tpl", `{{ define "a" }}unused{{ end }}`) +
		file("pool/templates/web.yaml", service, when(".Values.on", "spec: {type: NodePort}\n"))
	for name, tc := range map[string]struct {
		// edited is a text that differs in the other revision.
		edited string
		values []render.File
		want   []string
	}{
		"one in an edited template of a pool": {edited: "north", want: []string{"pool/templates/all.yaml:10"}},
		"one in an edited helper":             {edited: "unused", want: []string{"pool/templates/_names.tpl:1"}},
		"none in a template of another kind":  {edited: "NodePort"},
		"none if the user gives the values":   {edited: "north", values: []render.File{{Name: "own.yaml"}}},
	} {
		t.Run(name, func(t *testing.T) {
			in := render.Input{Tree: pipelinetest.Tree(files), Other: pipelinetest.Tree(textedit.First(files, tc.edited, "other")), Values: tc.values}
			gaps := renderInput(t, pipelinetest.Options(), in)[0].Gaps
			assert.ElementsMatch(t, tc.want, lists.Map(gaps, func(gap render.Gap) string { return fmt.Sprint(gap.File, ":", gap.Line) }))
		})
	}
}
