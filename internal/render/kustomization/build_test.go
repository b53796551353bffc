package kustomization_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomization"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

var workers = "-- workers.yaml --\n" + pipelinetest.Workers("replicas: 1")

func folder(fields string) string { return "-- kustomization.yaml --\n{" + fields + "}\n" + workers }

func TestWhatIsMissingOfABuild(t *testing.T) {
	const (
		built  = "default/workers {replicas:1}"
		remote = "'https://git.example.com/shared//base?ref=v1'"
	)
	patch := "-- patch.yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: other", "replicas: 2")
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"nothing": {Files: folder("resources: [workers.yaml]"), Want: []string{built}},
		"a remote base, beside the rest": {
			Files: folder("resources: [workers.yaml, " + remote + "]"),
			Want:  []string{built, "unavailable, any objects: its base git.example.com/shared is remote"},
		},
		"a file, which may be kept out of git": {Files: folder("resources: [workers.yaml, absent.yaml]"), Want: []string{built, "unavailable, any objects: ..."}},
		"all, if a patch has no target":        {Files: folder("resources: [workers.yaml], patches: [{path: patch.yaml}]") + patch, Want: []string{"broken, any objects: ..."}},
		"which a remote base may have": {
			Files: folder("resources: [workers.yaml, "+remote+"], patches: [{path: patch.yaml}]") + patch,
			Want:  []string{built, "unavailable, any objects: its base git.example.com/shared is remote"},
		},
		"all, if the patch misses a local object of its name": {
			Files: folder("resources: [workers.yaml, "+remote+"], patches: [{path: patch.yaml}]") +
				"-- patch.yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: workers, namespace: other", "replicas: 2"),
			Want: []string{"unavailable, any objects: its base git.example.com/shared is remote", "unavailable, any objects: its base git.example.com/shared is remote, and without that ..."},
		},
	})
}

func TestAFileThatTheChangeRemovesBreaksTheBuild(t *testing.T) {
	head := folder("resources: [workers.yaml, more.yaml]")
	for base, want := range map[string]render.Cause{head: render.Unavailable, head + "-- more.yaml --\n": render.Broken} {
		g, err := pipelinetest.Options().Renderer().Graph(t.Context(), render.Input{Tree: pipelinetest.Tree(head), Other: pipelinetest.Tree(base), Paths: []string{"."}})
		require.NoError(t, err)
		require.NoError(t, g.Complete(g.Units()))
		gaps := g.Units()[0].Gaps
		require.Len(t, gaps, 1)
		assert.Equal(t, want, gaps[0].Cause)
	}
}

func TestOnlyAnOmittedComponentMayChangeOtherObjects(t *testing.T) {
	for field, want := range map[string]bool{"components": true, "bases": false} {
		gaps := pipelinetest.Unit(t, pipelinetest.Options(), folder("resources: [workers.yaml], "+field+": ['https://git.example.com/shared//part?ref=v1']"), ".").Gaps
		require.Len(t, gaps, 1)
		assert.Equal(t, want, gaps[0].Kind.IsComponent(), field)
	}
}

func TestHelmCharts(t *testing.T) {
	options := pipelinetest.Options()
	options.Remote = pipelinetest.Published(t, map[string]string{
		"pool":   pipelinetest.Object(pipelinetest.Pool, "name: '{{ .Release.Name }}', annotations: {helm.sh/hook: post-install}", "size: '{{ .Values.size }}'"),
		"random": pipelinetest.Workers("size: '{{ randAlpha 8 }}'"),
	})
	entry := func(fields string) string {
		return "-- kustomization.yaml --\nnamePrefix: x-\nhelmCharts: [{repo: 'https://charts.example.com', releaseName: u, " + fields + "}]"
	}
	pipelinetest.Run(t, options, map[string]pipelinetest.Case{
		"kustomize transforms the output": {Files: entry("name: pool, valuesInline: {size: a}"), Want: []string{"default/x-u {size:a}"}},
		"skipHooks drops hooks":           {Files: entry("name: pool, skipHooks: true")},
		"random output is a gap":          {Files: entry("name: random"), Want: []string{"unavailable, any objects: ..."}},
		"so is a missing chart":           {Files: entry("name: absent"), Want: []string{"unavailable, any objects: its chart is remote"}},
	})
}

func TestImageOverridesMergeByName(t *testing.T) {
	parse := func(text string) model.Value {
		return pipelinetest.Options().Parse("a.yaml", []byte(text), 0).Document()
	}
	for name, tc := range map[string]struct{ override, want string }{
		"a new name keeps the tag":    {"{name: web, newName: mirror}", "[{name: web, newName: mirror, newTag: one}]"},
		"a digest replaces the tag":   {"{name: web, digest: sum}", "[{name: web, newName: old, digest: sum}]"},
		"another image is added last": {"{name: db, newTag: two}", "[{name: web, newName: old, newTag: one}, {name: db, newTag: two}]"},
	} {
		k := kustomization.Overlay{Base: parse("images: [{name: web, newName: old, newTag: one}]")}
		k.MergeImages([]model.Value{parse(tc.override)})
		assert.Equal(t, manifest.Canonical(parse("images: "+tc.want)), manifest.Canonical(k.Value()), name)
	}
}
