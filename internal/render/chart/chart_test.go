package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

func TestDigestsOfALocalChart(t *testing.T) {
	files := released(pool("size: small"), "") + dependingOn("{name: base, version: 1.0.0, repository: 'file://../base'}") +
		pipelinetest.Chart("base", service) + file("pool/values.yaml", "zone: north # today") + file("pool/README.md", "prose") +
		file("pool/values-prod.yaml", "a: unused") + file("pool/ci/a.yaml", "a: tested") +
		file("pool/files/values.yaml", "a: b # embedded") + file("pool/values.txt", "text")
	pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{
		"a template":                         {Old: "small", New: "large", Want: pipelinetest.ChangesBoth},
		"a template of a local dependency":   {Old: "name: web", New: "name: shop", Want: pipelinetest.ChangesBoth},
		"a default value":                    {Old: "north", New: "south", Want: pipelinetest.ChangesBoth},
		"a comment beside it":                {Old: "today", New: "for now", Want: pipelinetest.KeepsBoth},
		"a comment in a file that it embeds": {Old: "embedded", New: "edited", Want: pipelinetest.ChangesBoth},
		"its README":                         {Old: "prose", New: "edited", Want: pipelinetest.KeepsBoth},
		"a values file that is not used":     {Old: "unused", New: "edited", Want: pipelinetest.KeepsBoth},
		"a values file for tests":            {Old: "tested", New: "edited", Want: pipelinetest.KeepsBoth},
		"a file that is only named like one": {Old: "\ntext", New: "\nedited", Want: pipelinetest.ChangesBoth},
	})
}

func TestWhichChartsMayReadOtherFiles(t *testing.T) {
	for name, tc := range map[string]struct {
		template, added string
		want            bool
	}{
		"one with .Files may read its README": {`# {{ .Files.Get "README.md" }}`, "pool/README.md", true},
		"no other does":                       {service, "pool/README.md", false},
		"one with lookup may read a manifest": {lookup, "other.yaml", true},
		"none without it does":                {service, "other.yaml", false},
	} {
		t.Run(name, func(t *testing.T) {
			files := released(tc.template, "")
			assert.Equal(t, tc.want, unitOf(t, files).PossibleInputsDigest != unitOf(t, files+file(tc.added, "a: b")).PossibleInputsDigest)
		})
	}
}

func TestWhatALocalChartMayHold(t *testing.T) {
	const remote = "{name: base, version: 1.0.0, repository: 'https://charts.example.com'}"
	for name, tc := range map[string]struct {
		dependency, vendored string
		pools, downloads     bool
	}{
		"only what its templates name":         {},
		"nothing more for a subchart in place": {dependency: "{name: base, version: 1.0.0}"},
		"anything from a remote dependency":    {dependency: remote, pools: true, downloads: true},
		"the pools of a vendored archive":      {dependency: remote, vendored: pool("size: a"), pools: true},
		"no pools if that archive has none":    {dependency: remote, vendored: service},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string][]byte{
				"pool/Chart.yaml":       []byte("{apiVersion: v2, name: pool, version: 1.0.0, dependencies: [" + tc.dependency + "]}"),
				"pool/templates/a.yaml": []byte(service),
			}
			if tc.vendored != "" {
				files["pool/charts/base-1.0.0.tgz"] = packaged(t, "base", "1.0.0", tc.vendored)
			}
			u := renderInput(t, pipelinetest.Options(), render.Input{Tree: revision.FromFiles(files)})[0]
			assert.Equal(t, tc.pools, u.Content.Has(manifest.Machines))
			assert.Equal(t, tc.downloads, u.Remote())
		})
	}
}

func TestUnrelatedMustNameEveryMissingDependency(t *testing.T) {
	files := released(service, "") + dependingOn("{name: a, version: 1.0.0, repository: 'https://charts.example.com'}, {name: b, version: 1.0.0, repository: 'https://charts.example.com'}")
	for name, tc := range map[string]struct {
		unrelated []string
		want      bool
	}{
		"both":            {[]string{"a", "b"}, true},
		"only the first":  {[]string{"a"}, false},
		"only the second": {[]string{"b"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			options := pipelinetest.Options()
			options.Unrelated = tc.unrelated
			gaps := pipelinetest.Unit(t, options, files, "u").Gaps
			require.Len(t, gaps, 1)
			assert.Equal(t, tc.want, gaps[0].Excluded)
		})
	}
}
