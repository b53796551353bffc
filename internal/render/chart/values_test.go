package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichValuesFilesShowTheirKeys(t *testing.T) {
	const hidden, metadata = "'" + ciphertext + "'", "sops: {mac: a, version: 3.9.0}"
	for name, tc := range map[string]struct {
		text string
		want bool
	}{
		"plain YAML":                          {"size: a", true},
		"YAML that SOPS encrypted":            {"{size: " + hidden + ", " + metadata + "}", true},
		"also with only the version of SOPS":  {"{size: " + hidden + ", sops: {version: 3.9.0}}", true},
		"also with a key named data":          {"{data: " + hidden + ", size: " + hidden + ", " + metadata + "}", true},
		"not a file encrypted as one value":   {"{data: " + hidden + ", " + metadata + "}", false},
		"not bare ciphertext":                 {ciphertext, false},
		"not without the metadata":            {"size: " + hidden, false},
		"not with values that are named sops": {"{size: " + hidden + ", sops: {version: 1, image: a}}", false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, chart.ReadableValues(tc.text)) })
	}
}

func TestMergeFiles(t *testing.T) {
	first := render.File{Name: "first.yaml", Text: []byte("{map: {a: x, b: x}, list: [x, x]}")}
	t.Run("maps are merged and lists replaced", func(t *testing.T) {
		merged, err := chart.MergeFiles([]render.File{first, {Text: []byte("{map: {b: z}, list: [z]}")}})
		require.NoError(t, err)
		assert.Equal(t, chart.Values{"map": chart.Values{"a": "x", "b": "z"}, "list": []any{"z"}}, merged)
	})
	t.Run("a fault has its file and line", func(t *testing.T) {
		_, err := chart.MergeFiles([]render.File{first, {Name: "second.yaml", Text: []byte("a: b\nc: d: e\n")}})
		assert.ErrorContains(t, err, "second.yaml:2")
	})
}

func TestWhichValuesAreKnown(t *testing.T) {
	template := pool("size: {{ .Values.size }}\n  zone: {{ .Values.zone | default \"z\" }}")
	substituting := file("sync.yaml", pipelinetest.Object(manifest.Kustomization, "name: sync", "path: ., postBuild: {substituteFrom: [{kind: Secret, name: absent}]}")) +
		file("kustomization.yaml", "resources: [flux.yaml]")
	// generated is a release whose own definition comes from a chart with hidden values.
	generated := func(spec string) string {
		child := object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "u", "spec:\n  chart: {spec: {chart: ./pool}}\n  "+spec)
		return pipelinetest.Chart("pool", template) + pipelinetest.Chart("units", child) +
			file("flux.yaml", pipelinetest.Object(manifest.HelmRelease, "name: parent", "chart: {spec: {chart: ./units}}, "+hiddenValues))
	}
	for name, tc := range map[string]struct {
		files string
		want  []string
	}{
		"all that are written out":           {released(template, "values: {size: a}"), nil},
		"not one with an open variable":      {released(template, "values: {size: '${size}'}") + substituting, []string{"spec.size is assumed"}},
		"not one that the parent may alter":  {generated("values:\n    size: {{ .Values.size | default \"a\" }}"), []string{"spec.size is assumed"}},
		"not one that the parent may add":    {generated("values:\n    size: a\n    {{- with .Values.more }}{{ toYaml . | nindent 4 }}{{ end }}"), []string{"spec.zone is assumed"}},
		"all, if it may alter another field": {generated("values: {size: a}\n  timeout: {{ .Values.timeout | default \"1m\" }}"), nil},
	} {
		t.Run(name, func(t *testing.T) { assert.ElementsMatch(t, tc.want, knowledge(unitOf(t, tc.files))) })
	}
}
