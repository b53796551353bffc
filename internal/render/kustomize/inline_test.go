package kustomize_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// YAML takes no shortcut, so it is the reference.
func TestObjectsAreWhatKustomizePrints(t *testing.T) {
	pool := func(name, spec string) string { return pipelinetest.Object(pipelinetest.Pool, "name: "+name, spec) }
	const overlay = "-- app/kustomization.yaml --\nnameSuffix: -x\nresources: [../base]\n"
	patched := func(base, patch string) string {
		return overlay + "patches: [{path: patch.yaml}]\n-- app/patch.yaml --\n" + pool("a", patch) +
			"-- base/kustomization.yaml --\nresources: [a.yaml]\n-- base/a.yaml --\n" + pool("a", base)
	}
	files := "-- base/a.yaml --\n" + pool("a", "replicas: 1") + "-- base/b.yaml --\n" + pool("b", "replicas: 2")
	for name, tc := range map[string]struct {
		files string
		fails bool
	}{
		"plain base":         {files: overlay + "-- base/kustomization.yaml --\nkind: Kustomization\nresources: [b.yaml, a.yaml]\n" + files},
		"transforming base":  {files: overlay + "-- base/kustomization.yaml --\nnamePrefix: y-\nresources: [a.yaml]\n" + files},
		"nested base":        {files: overlay + "-- base/kustomization.yaml --\nresources: [in, b.yaml]\n-- base/in/kustomization.yaml --\nresources: [../a.yaml]\n" + files},
		"missing file":       {files: overlay + "-- base/kustomization.yaml --\nresources: [a.yaml, c.yaml]\n" + files},
		"origin annotations": {files: overlay + "buildMetadata: [originAnnotations]\n-- base/kustomization.yaml --\nresources: [a.yaml]\n" + files},
		"component as base":  {files: overlay + "-- base/kustomization.yaml --\nkind: Component\nresources: [a.yaml]\n" + files, fails: true},
		"file named twice":   {files: overlay + "-- base/kustomization.yaml --\nresources: [a.yaml, a.yaml]\n" + files, fails: true},
		"base around app":    {files: "-- app/kustomization.yaml --\nnameSuffix: -x\nresources: [..]\n-- kustomization.yaml --\nresources: [base/a.yaml]\n" + files, fails: true},
		"number over text":   {files: patched(`replicas: "1"`, "replicas: 2")},
		"text over number":   {files: patched("replicas: 1", `replicas: "2"`)},
		"other scalars":      {files: patched("replicas: 1", `a: 0x1f, b: true, c: "on", d: 1.50, e: 2026-01-01, f: "x\ny", g: '', h: "é <"`)},
	} {
		t.Run(name, func(t *testing.T) {
			store := pipelinetest.Store()
			plan := kustomize.Load(pipelinetest.Tree(tc.files), store, "app", model.Value{})
			got, err := plan.Build(nil)
			text, refused := plan.YAML()
			require.Equal(t, tc.fails, refused != nil)
			require.Equal(t, tc.fails, err != nil)
			require.Equal(t, tc.fails, len(got.Objects) == 0)
			canonical := func(o *model.Object) string { return manifest.Canonical(o.Value) }
			require.Equal(t, lists.Map(store.Parse("app", text, 0).Objects, canonical), lists.Map(got.Objects, canonical))
		})
	}
}
