package render_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func fromArtifact(t *testing.T) repository {
	t.Helper()
	source := pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "OCIRepository"}, "name: s", "url: 'oci://registry.example.com/a', ref: {tag: 1.0.0}")
	return repository{
		files:  file("flux.yaml", source, fluxUnit("u", "path: ./units, sourceRef: {kind: OCIRepository, name: s}")),
		input:  render.Input{Other: pipelinetest.Tree("")},
		remote: serving(t, file("units/a.yaml", fluxUnit("child", "path: ./pools"))),
	}
}

func TestWhichDownloadsWait(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(*repository)
		want bool
	}{
		"another repository, in a comparison": {func(*repository) {}, true},
		"not outside a comparison":            {func(repo *repository) { repo.input.Other = nil }, false},
		"not if downloads are off":            {func(repo *repository) { repo.remote = nil }, false},
		"not for an unrelated unit":           {func(repo *repository) { repo.unrelated = []string{"u"} }, false},
		"not a version of this repository":    {func(repo *repository) { repo.files += file("units/README.md") }, false},
		"not a source without a URL":          {func(repo *repository) { repo.files = file("flux.yaml", fluxUnit("u", "path: ./units")) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			repo := fromArtifact(t)
			tc.edit(&repo)
			assert.Equal(t, tc.want, named(t, repo.graph(t).Units(), "u").Postponed())
		})
	}
}

func TestAPostponedUnitIsDownloadedOnDemand(t *testing.T) {
	for name, ask := range map[string]func(*render.Graph) error{
		"when it is rendered":         func(g *render.Graph) error { return g.Complete(g.Units()) },
		"when all sources are needed": (*render.Graph).OpenSources,
	} {
		t.Run(name, func(t *testing.T) {
			g := fromArtifact(t).graph(t)
			assert.Equal(t, render.AnyContent, named(t, g.Units(), "u").Content)
			assert.NotContains(t, names(g.Units()), "child")

			require.NoError(t, ask(g))
			assert.False(t, named(t, g.Units(), "u").Postponed())
			assert.Contains(t, names(g.Units()), "child")
		})
	}
}
