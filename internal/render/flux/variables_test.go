package flux_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const fromA = "substituteFrom: [{kind: ConfigMap, name: a}]"

func substituting(postBuild string) string { return kustomization("postBuild: {" + postBuild + "}") }

func TestVariables(t *testing.T) {
	pools := file("pools/a.yaml", sized("${size:=small}"))
	size := func(size string) []string { return []string{"default/workers {size:" + size + "}"} }
	unknown := func(size string) []string { return []string{"default/workers {size:" + size + "} unknown: spec.size"} }
	// nested passes a variable of a parent on to the unit that uses it.
	nested := func(sources string) string {
		return file("root.yaml", pipelinetest.Object(manifest.Kustomization, "name: parent", "path: ./units, postBuild: {"+fromA+"}"), sources) +
			file("units/u.yaml", pipelinetest.Object(manifest.Kustomization, "name: u", "path: ./pools, postBuild: {substitute: {size: '${outer}'}}")) + pools
	}
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"without any, Flux substitutes nothing":  {Files: substituting("") + pools, Want: size("${size:=small}")},
		"unless it is told to always":            {Files: substituting("substituteStrategy: Always") + pools, Want: size("small")},
		"with any, an unset one has its default": {Files: substituting("substitute: {other: a}") + pools, Want: size("small")},
		"line breaks are dropped":                {Files: substituting(fromA) + data("ConfigMap", "a", `size: "lar\nge\n"`) + pools, Want: size("large")},
		"a missing source may set any":           {Files: substituting(fromA) + pools, Want: unknown("small")},
		"an encrypted one is unknown":            {Files: substituting(fromA) + data("ConfigMap", "a", "size: '"+ciphertext+"'") + pools, Want: unknown("small")},
		"one beside it is known":                 {Files: substituting(fromA) + data("ConfigMap", "a", "size: large, other: '"+ciphertext+"'") + pools, Want: size("large")},
		"a parent passes its own on":             {Files: nested(data("ConfigMap", "a", "outer: large")), Want: size("large")},
		"also that they are unknown": {
			Files: nested(""), Want: append(unknown("small"), "latent, only fields: its manifest has a value that uses ${outer}..."),
		},
	})
}

func TestWhenAHiddenVariableCountsAsChanged(t *testing.T) {
	for name, tc := range map[string]struct {
		objects, from, to string
		want              bool
	}{
		"if its ciphertext changes":            {data("ConfigMap", "a", "size: '"+ciphertext+"'"), "data:YQ==", "data:Yg==", true},
		"not if other ciphertext does":         {data("ConfigMap", "a", "size: '"+ciphertext+"', other: 'ENC[AES256_GCM,other]'"), "other]", "edited]", false},
		"if the missing source is another one": {"", "ConfigMap, name: a", "ConfigMap, name: b", true},
		"if the text around it changes":        {"", "x-${size}", "y-${size}", true},
	} {
		t.Run(name, func(t *testing.T) {
			files := substituting(fromA) + tc.objects + file("pools/a.yaml", sized("x-${size}"))
			before, after := unitOf(t, files).Objects[0].Tokens(), unitOf(t, textedit.First(files, tc.from, tc.to)).Objects[0].Tokens()
			require.NotEmpty(t, before)
			assert.Equal(t, tc.want, before != after)
		})
	}
}

func TestAMissingBaseMayUseAnyVariable(t *testing.T) {
	digest := func(size string) string {
		gaps := unitOf(t, substituting("substitute: {size: "+size+"}")+file("pools/kustomization.yaml", "resources: ['https://git.example.com/shared//base?ref=v1']")).Gaps
		require.Len(t, gaps, 1)
		return gaps[0].Digests.Inputs
	}
	assert.NotEqual(t, digest("small"), digest("large"))
}

func TestVariablesOfTheUser(t *testing.T) {
	for name, files := range map[string]string{"without postBuild": kustomization(""), "with an empty one": substituting(""), "for a missing source": substituting(fromA)} {
		t.Run(name, func(t *testing.T) {
			u := unitIn(t, pipelinetest.Options(), render.Input{Variables: map[string]string{"size": "given"}}, files+file("pools/a.yaml", sized("${size}")))
			assert.Equal(t, "given", u.Objects[0].Find("spec", "size").Text())
		})
	}
}

func TestADefaultIsAGuessOnlyIfASourceIsMissing(t *testing.T) {
	for name, tc := range map[string]struct {
		objects string
		want    bool
	}{
		"all sources are known": {data("ConfigMap", "a", "other: a"), false},
		"one is missing":        {"", true},
	} {
		t.Run(name, func(t *testing.T) {
			o := unitOf(t, substituting(fromA)+tc.objects+file("pools/a.yaml", sized("${size:=small}"))).Objects[0]
			assert.Equal(t, tc.want, slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Use == model.DefaultUsed }))
		})
	}
}
