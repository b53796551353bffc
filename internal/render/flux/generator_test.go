package flux_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// assembled is a Kustomization of a folder of the artifact "made", and the generator of that.
func assembled(folder, operations, spec string) string {
	return file("flux.yaml",
		pipelinetest.Object(manifest.Kustomization, "name: u", "path: "+folder+", sourceRef: {kind: ExternalArtifact, name: made}"),
		source("GitRepository", "fleet", fleetURL),
		pipelinetest.Object(manifest.ArtifactGenerator, "name: g", "artifacts: [{name: made, copy: ["+operations+"]}, {name: other, copy: [{from: '@repo/apps', to: '@artifact/'}]}], "+
			"sources: [{alias: repo, name: fleet}, {alias: second, name: second}, {alias: made, kind: ExternalArtifact, name: other}], "+spec))
}

func copying(from, to, options string) string {
	return "{from: '@" + from + "', to: '@artifact/" + to + "', " + options + "}"
}

func TestWhatAnArtifactGeneratorCopies(t *testing.T) {
	files := file("apps/pools/a.yaml", pool("a")) + file("apps/pools/b.yaml", pool("b")) + file("apps/pools/old/c.yaml", pool("c")) + file("apps/web/d.yaml", pool("d"))
	all, unsupported := []string{"a", "b", "c"}, []string{"an ArtifactGenerator assembles its source in a way that is not supported"}
	pools := func(options string) string { return copying("repo/apps/pools/**", "", options) }
	for name, tc := range map[string]struct {
		folder, operations, spec string
		want                     []string
	}{
		"the content of a folder":            {".", pools(""), "", all},
		"that into a folder of its name":     {"pools", copying("repo/apps/pools/**", "pools/", ""), "", all},
		"a folder with its name":             {"pools", copying("repo/apps/pools", "", ""), "", all},
		"one file":                           {".", copying("repo/apps/pools/a.yaml", "", ""), "", []string{"a"}},
		"matches with their whole path":      {"apps/pools", copying("repo/apps/pools/*.yaml", "", ""), "", []string{"a", "b"}},
		"two parts of one folder":            {".", copying("repo/apps/pools/old/**", "pools/old/", "") + ", " + copying("repo/apps/web/**", "web/", ""), "", []string{"c", "d"}},
		"with the default strategy":          {".", pools("strategy: Overwrite"), "", all},
		"without an excluded name":           {".", pools("exclude: [c.yaml]"), "", []string{"a", "b"}},
		"without an excluded folder":         {".", pools("exclude: [old]"), "", []string{"a", "b"}},
		"without an excluded relative path":  {".", pools("exclude: ['old/*.yaml']"), "", []string{"a", "b"}},
		"without an excluded whole path":     {".", pools("exclude: [apps/pools/a.yaml]"), "", []string{"b", "c"}},
		"merging is not supported":           {".", pools("strategy: Merge"), "", unsupported},
		"nor is renaming a file":             {".", copying("repo/apps/pools/a.yaml", "z.yaml", ""), "", unsupported},
		"nor is renaming a folder":           {"other", copying("repo/apps/pools/**", "other/", ""), "", unsupported},
		"nor are two folders in one":         {".", pools("") + ", " + copying("repo/apps/web/**", "", ""), "", unsupported},
		"nor are two sources":                {".", pools("") + ", " + copying("second/apps/pools/**", "", ""), "", unsupported},
		"nor is another generated artifact":  {".", copying("made/apps/pools/**", "", ""), "", unsupported},
		"nor is a pattern with placeholders": {".", pools(""), "pathPattern: '@repo/apps/{app}'", unsupported},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, delivered(unitOf(t, assembled(tc.folder, tc.operations, tc.spec)+files)))
		})
	}
}

func TestDigestsOfAnArtifactThatIsNotRendered(t *testing.T) {
	merged := assembled(".", copying("repo/pools/**", "", "strategy: Merge"), "") + file("elsewhere/a.yaml", pool("elsewhere"))
	t.Run("with pools", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), merged+file("pools/a.yaml", workers), map[string]pipelinetest.Edit{
			"an operation":                      {Old: "Merge", New: "Extract", Want: pipelinetest.KeepsApproval},
			"that of another artifact":          {Old: "@repo/apps", New: "@repo/other", Want: pipelinetest.KeepsBoth},
			"a file that is copied":             {Old: "replicas: 1", New: "replicas: 2", Want: pipelinetest.KeepsApproval},
			"another file":                      {Old: "name: elsewhere", New: "name: edited", Want: pipelinetest.KeepsBoth},
			"an unknown field of the generator": {Old: "sources:", New: "future: a, sources:", Want: pipelinetest.Unmodeled},
		})
	})
	t.Run("from another repository", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), assembled(".", copying("repo/pools/**", "", "exclude: [a.yaml]"), ""), map[string]pipelinetest.Edit{
			"what it excludes": {Old: "a.yaml", New: "b.yaml", Want: pipelinetest.KeepsApproval},
		})
	})
	t.Run("without pools", func(t *testing.T) {
		pipelinetest.RunEdits(t, pipelinetest.Options(), merged+file("pools/a.yaml", data("ConfigMap", "a", "size: small")), map[string]pipelinetest.Edit{
			"a file that is copied": {Old: "small", New: "large", Want: pipelinetest.KeepsBoth},
		})
	})
}
