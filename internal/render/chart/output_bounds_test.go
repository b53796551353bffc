package chart

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestComputedAPIVersion(t *testing.T) {
	const computed = "apiVersion: {{ .Values.api }}\n"
	for name, test := range map[string]struct {
		template, values string
		hides            hiddenInputs
		want             render.Extent
	}{
		"a built-in kind":           {template: computed + "kind: Ingress\n", hides: hidesSingleValues, want: render.OnlyListed},
		"an operator's kind":        {template: "kind: ServiceMonitor\n" + computed, hides: hidesSingleValues, want: render.OnlyListed},
		"a pool":                    {template: computed + "kind: MachineDeployment\n"},
		"a unit":                    {template: computed + "kind: Application\n"},
		"a pool in another branch":  {template: computed + "{{- if .a }}\nkind: Ingress\n{{- else }}\nkind: NodePool\n{{- end }}\n"},
		"a computed kind":           {template: computed + "kind: {{ .Values.kind }}\n", values: "kind: Rule", want: render.OnlyListed},
		"values that name a pool":   {template: computed + "kind: {{ .Values.kind }}\n", values: "kind: MachineDeployment"},
		"values that name a group":  {template: computed + "kind: {{ .Values.kind }}\n", values: "group: cluster.x-k8s.io"},
		"hidden values decide both": {template: computed + "kind: {{ .Values.kind }}\n", hides: hidesSingleValues},
	} {
		var l outputBounds
		l.addText(test.template)
		l.addText(test.values)
		assert.Equal(t, test.want, l.gapBounds(test.hides).Extent, name)
	}
}

func TestOnlyAnAddOnWithAHiddenSourcePassesOnTheAssumption(t *testing.T) {
	addOn := outputBounds{emitsValuesAsDocuments: true, hasWorkloads: true}
	gap := addOn.gapBounds(hidesWholeSource)
	assert.Equal(t, render.OnlyListed, gap.Extent)
	assert.Equal(t, noPoolInValues, gap.Assumption)

	assert.Equal(t, render.AnyObjects, addOn.gapBounds(hidesSingleValues).Extent, "single encrypted values")
	assert.Equal(t, render.AnyObjects, outputBounds{emitsValuesAsDocuments: true}.gapBounds(hidesWholeSource).Extent, "no workloads")
}

func TestTemplatesThatPassDocuments(t *testing.T) {
	defined := namedTemplates{}
	defined.add(`{{ define "fixed" }}kind: Service` + "\nname: {{ .Values.name }}{{ end }}" + `{{ define "render" }}{{ toYaml . }}{{ end }}`)
	for text, want := range map[string]bool{
		`{{ include "fixed" . }}`:                         false,
		`{{ include "render" .Values.a | nindent 2 }}`:    false,
		`{{ $a := toYaml . }}{{/* {{ toYaml . }} */}}`:    false,
		`{{ include "render" .Values.a }}`:                true,
		`{{ include "undefined" . }}`:                     true,
		`{{ include .Values.name . }}`:                    true,
		`{{ range .Values.more }}{{ toYaml . }}{{ end }}`: true,
		`{{ toYaml .Values.a | nindent 0 }}`:              true,
	} {
		assert.Equal(t, want, defined.emitsDocuments(text, map[string]bool{}), text)
	}
}

func TestWhichKindsStandBesideAnAPIVersion(t *testing.T) {
	const api = "apiVersion: {{ .Values.api }}\n"
	for name, tc := range map[string]struct {
		document string
		want     []string
	}{
		"one before or after it":        {"kind: A\n" + api + "kind: B\n", []string{"A", "B"}},
		"a computed one":                {api + "kind: {{ .Values.kind }}\n", []string{""}},
		"none of a nested map":          {api + "ref:\n  kind: A\n", nil},
		"none of the map around it":     {"kind: A\nref:\n  " + api + "  kind: B\nother:\n  kind: C\n", []string{"B"}},
		"one after actions and gaps":    {"ref:\n  " + api + "\n{{- if .a }}\n  kind: A\n{{- end }}\n", []string{"A"}},
		"none of the neighboring items": {"- name: a\n  kind: A\n- " + api + "  kind: B\n- name: c\n  kind: C\n", []string{"B"}},
		"none in flow style":            {"ref: {" + api + "      kind: A}\n", nil},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, siblingKinds(tc.document, strings.Index(tc.document, api)))
		})
	}
}

func TestWhatABoundedGapHolds(t *testing.T) {
	const metadata = "\nmetadata:\n  name: a\n"
	for name, tc := range map[string]struct {
		template string
		want     []kinds.Link
	}{
		"each document by its name, once":    {"kind: Service" + metadata + "---\nkind: ConfigMap" + metadata + "---\nkind: Service" + metadata, []kinds.Link{{Kind: "ConfigMap", Name: "a"}, {Kind: "Service", Name: "a"}}},
		"any name, if it has two":            {"kind: ConfigMap" + metadata + metadata, []kinds.Link{{Kind: "ConfigMap"}}},
		"any name, if it has two kinds":      {"kind: Service\nkind: ConfigMap" + metadata, []kinds.Link{{Kind: "ConfigMap"}, {Kind: "Service"}}},
		"values for a computed kind":         {"kind: {{ .Values.kind }}" + metadata, []kinds.Link{{Kind: "ConfigMap"}, {Kind: "Secret", Name: render.ComputedName}}},
		"in-house kinds for a computed type": {"apiVersion: {{ .Values.api }}\n", []kinds.Link{render.AnyCustomKind}},
	} {
		t.Run(name, func(t *testing.T) {
			var l outputBounds
			l.addText(tc.template)
			assert.Equal(t, tc.want, l.gapBounds(hidesNothing).Listed)
		})
	}
}
