package flux_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

func TestWhichFilesAnArtifactHas(t *testing.T) {
	files := file("pools/a.yaml", pool("a")) + file("pools/x/b.yaml", pool("b")) + file("pools/.github/c.yaml", pool("c"))
	for name, tc := range map[string]struct {
		spec, ignores string
		want          []string
	}{
		"none of CI by default":                {"", "", []string{"a", "b"}},
		"own patterns replace the defaults":    {"ignore: a.yaml", "", []string{"b", "c"}},
		"none that a .sourceignore names":      {"", file(".sourceignore", "a.yaml"), []string{"b", "c"}},
		"such a file holds for its own folder": {"", file("pools/x/.sourceignore", "*.yaml"), []string{"a", "c"}},
		"an inner one wins":                    {"", file("pools/x/.sourceignore", "!b.yaml") + file("pools/.sourceignore", "*.yaml"), []string{"b"}},
		"the source wins over those files":     {"ignore: '!a.yaml'", file(".sourceignore", "*.yaml"), []string{"a"}},
		"only those of a sparse checkout":      {"sparseCheckout: [pools/x]", "", []string{"b"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ElementsMatch(t, tc.want, delivered(unitOf(t, kustomization("")+source("GitRepository", "fleet", fleetURL+", "+tc.spec)+files+tc.ignores)))
		})
	}
}

func TestDigestsOfTheSourceOfAKustomization(t *testing.T) {
	adding := func(field string, want pipelinetest.Effect) pipelinetest.Edit {
		return pipelinetest.Edit{Old: "interval: 1m", New: field, Want: want}
	}
	git := kustomization("") + source("GitRepository", "fleet", fleetURL+", interval: 1m")
	t.Run("this repository", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), git+file("pools/a.yaml", workers), map[string]pipelinetest.Edit{
			"a pattern that hides nothing": adding("ignore: docs", pipelinetest.KeepsBoth),
			"an included repository":       adding("include: [{repository: {name: shared}}]", pipelinetest.KeepsApproval),
			"submodules":                   adding("recurseSubmodules: true", pipelinetest.Unmodeled),
		})
	})
	t.Run("another repository", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), git, map[string]pipelinetest.Edit{
			"its interval":           adding("interval: 5m", pipelinetest.KeepsBoth),
			"any pattern":            adding("ignore: docs", pipelinetest.ChangesBoth),
			"an included repository": adding("include: [{repository: {name: shared}}]", pipelinetest.Unmodeled),
		})
	})
	t.Run("an artifact", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), strings.ReplaceAll(git, "GitRepository", "OCIRepository"), map[string]pipelinetest.Edit{
			"its filter of tags": adding("ref: {semverFilter: rc}", pipelinetest.Unmodeled),
			"its layer":          adding("layerSelector: {mediaType: a}", pipelinetest.Unmodeled),
		})
	})
}

func TestOnlyADownloadModelsTheLayerOfAnArtifact(t *testing.T) {
	files := strings.Replace(kustomization(""), "GitRepository", "OCIRepository", 1) +
		source("OCIRepository", "fleet", "url: 'oci://registry.example.com/fleet', layerSelector: {mediaType: a}")
	options, archive := pipelinetest.Options(), pipelinetest.Archive(t, file("pools/a.yaml", workers))
	options.Remote = &render.Remote{Artifact: func(context.Context, fetch.Artifact) ([]byte, error) { return archive, nil }}
	downloaded, missing, own := pipelinetest.Unit(t, options, files, "u"), unitOf(t, files), unitOf(t, files+file("pools/a.yaml", workers))

	assert.Empty(t, downloaded.Unmodeled)
	assert.NotEmpty(t, missing.Unmodeled)
	assert.NotEmpty(t, own.Unmodeled)
	assert.Equal(t, missing.ApprovalDigest, downloaded.ApprovalDigest, "an approval holds with and without --fetch")
	assert.Equal(t, missing.Supplements(), downloaded.Supplements())
}

func TestAHookTakesTheFilesThatFluxHolds(t *testing.T) {
	here := pipelinetest.Tree(kustomization("") + source("GitRepository", "fleet", fleetURL) + file("pools/a.yaml", pool("here")))
	for name, tc := range map[string]struct {
		artifact     *revision.Tree
		object, file string
	}{
		"those of the revision":   {here, "here", "pools/a.yaml"},
		"those of another source": {pipelinetest.Tree(file("pools/a.yaml", pool("there"))), "there", "GitRepository/fleet:pools/a.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			live := &render.Live{Artifact: func(model.Reference, *model.Object) (*revision.Tree, error) { return tc.artifact, nil }}
			u := unitIn(t, pipelinetest.Options(), render.Input{Tree: here, Live: live}, "")
			require.Equal(t, []string{tc.object}, delivered(u))
			assert.Equal(t, tc.file, u.Objects[0].Origin.File)
		})
	}
}
