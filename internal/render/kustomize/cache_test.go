package kustomize_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Each edit is built with the cache that the previous builds have filled. YAML uses no cache, so it is the reference.
func TestCachedBuildsAreWhatKustomizePrints(t *testing.T) {
	const base = `-- app/kustomization.yaml --
nameSuffix: -x
resources: [../base]
configMapGenerator: [{name: script, files: [run.sh]}]
-- app/run.sh --
echo one
-- base/kustomization.yaml --
namespace: fleet
resources: [a.yaml]
-- base/a.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
size: 1
text: >
  folded
    and indented
`
	store, cache := pipelinetest.Store(), new(kustomize.Cache)
	canonical := func(o *model.Object) string { return manifest.Canonical(o.Value) }
	for _, edit := range [][]string{
		nil, nil,
		{"echo one", "echo two"},
		{"echo one", "echo ${ONE}"},
		{"size: 1", `size: "1"`},
		{"size: 1", "size: ${SIZE}"},
		{"size: 1", "size: 1.0", "echo one", "echo ${ONE}"},
		{"text: >", "text: |"},
		{"-x", "-y"},
		{"namespace: fleet", "namespace: other"},
		{"[../base]", "[../base/a.yaml]"},
		nil,
	} {
		plan := kustomize.Load(pipelinetest.Tree(strings.NewReplacer(edit...).Replace(base)), store, "app", model.Value{})
		plan.Cache = cache
		got, err := plan.Build(nil)
		require.Nil(t, err, edit)
		text, err := plan.YAML()
		require.Nil(t, err, edit)

		require.Len(t, got.Objects, 2, edit)
		assert.Equal(t, lists.Map(store.Parse("app", text, 0).Objects, canonical), lists.Map(got.Objects, canonical), edit)
	}
}

func TestStoresThatShareACacheKeepTheirOwnKinds(t *testing.T) {
	tree := pipelinetest.Tree(`-- app/kustomization.yaml --
namespace: fleet
resources: [a.yaml]
-- app/a.yaml --
{apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}
---
{apiVersion: v1, kind: Service, metadata: {name: a}}
`)
	cache := new(kustomize.Cache)
	for _, kind := range []string{"ServiceAccount", "Service"} {
		options, _ := source.Options{Kinds: func(gk model.GroupKind) bool { return gk.Kind == kind }}.Pipeline()
		plan := kustomize.Load(tree, &manifest.Store{Parse: options.Parse}, "app", model.Value{})
		plan.Cache = cache

		got, err := plan.Build(nil)

		require.Nil(t, err)
		assert.Equal(t, []string{kind}, lists.Map(got.Objects, func(o *model.Object) string { return o.Kind }))
	}
}

func TestTheCacheDoesNotCopyABaseForEachOverlay(t *testing.T) {
	const overlays, baseBytes = 40, 500_000
	files := "-- base/kustomization.yaml --\nresources: [large.yaml]\n-- base/large.yaml --\n" +
		"{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {serviceName: " + strings.Repeat("x", baseBytes) + "}}\n"
	for i := range overlays {
		files += fmt.Sprintf("-- site%d/kustomization.yaml --\nresources: [../base]\nconfigMapGenerator: [{name: site%d}]\n", i, i)
	}
	tree, store, cache := pipelinetest.Tree(files), pipelinetest.Store(), new(kustomize.Cache)
	heapAfterBuilding := func(from, to int) int64 {
		for i := from; i < to; i++ {
			plan := kustomize.Load(tree, store, fmt.Sprint("site", i), model.Value{})
			plan.Cache = cache
			_, err := plan.Build(nil)
			require.Nil(t, err)
		}
		runtime.GC()
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		return int64(memory.HeapAlloc)
	}

	first := heapAfterBuilding(0, 1)
	all := heapAfterBuilding(1, overlays)

	runtime.KeepAlive(cache)
	assert.Less(t, all-first, int64(overlays*baseBytes*3/2), "the parsed output has one copy, and the cache must not add another")
}
