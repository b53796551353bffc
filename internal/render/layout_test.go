package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestUnitsOfTheLayout(t *testing.T) {
	base := file("base/kustomization.yaml", "resources: [a.yaml]") + file("base/a.yaml", anyPool)
	overlay := base + file("prod/kustomization.yaml", "resources: [../base]")
	for name, tc := range map[string]struct {
		files string
		input render.Input
		want  []string
	}{
		"a loose file":                         {files: file("a.yaml", anyPool), want: []string{"a.yaml"}},
		"no values file":                       {files: file("values.yaml", "size: large")},
		"a kustomization, but not its files":   {files: base, want: []string{"base"}},
		"an overlay, but not its base":         {files: overlay, want: []string{"prod"}},
		"the base too, if only it is selected": {files: overlay, input: render.Input{Selected: under("base")}, want: []string{"base", "prod"}},
		"the base, if the overlay is ignored":  {files: overlay, input: render.Input{Ignored: under("prod")}, want: []string{"base"}},
		"no Component":                         {files: file("part/kustomization.yaml", "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component}")},
		"kustomizations that include each other": {
			files: file("a/kustomization.yaml", "resources: [../b]") + file("b/kustomization.yaml", "resources: [../a]"), want: []string{"a", "b"},
		},
		"only the kustomization of -k":     {files: overlay + file("a.yaml", anyPool), input: render.Input{Kustomization: "base"}, want: []string{"base"}},
		"nothing if its folder is missing": {files: overlay, input: render.Input{Kustomization: "new"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, tc.want, names(repository{files: tc.files, input: tc.input}.graph(t).Units()))
		})
	}
}

func TestGivenObjectsAreAUnit(t *testing.T) {
	all := repository{input: render.Input{Objects: parse(t, anyPool), Prefix: "main:", Selected: under("other")}}.graph(t).Units()
	require.Len(t, all, 1)
	require.Len(t, all[0].Objects, 1)
	assert.Equal(t, "a.yaml", all[0].Objects[0].Origin.File)
	assert.True(t, all[0].Selected)
}

func TestLooseValuesAreOutsideOfCharts(t *testing.T) {
	files := pipelinetest.Chart("pool", anyPool) + file("pool/values.yaml", "size: a") + file("prod/values.yaml", "size: b") + file("a.yaml", anyPool)
	assert.Equal(t, []string{"prod/values.yaml"}, repository{files: files}.graph(t).LooseValues())
}
