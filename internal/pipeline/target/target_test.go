package target_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestCompare(t *testing.T) {
	pool := func(dir, image string) string {
		return "-- " + dir + "/pool.yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: a", "image: "+image)
	}
	application := func(cluster string) string {
		return pipelinetest.Object(manifest.Application, "name: "+cluster, "source: {path: pools}, destination: {name: "+cluster+"}")
	}
	flux := func(dir, pools string) string {
		return "-- " + dir + "/sync.yaml --\n" + pipelinetest.Object(manifest.Kustomization, "name: flux-system", "path: "+dir) +
			pipelinetest.Object(manifest.Kustomization, "name: pools", "path: "+pools)
	}
	apps := "-- apps.yaml --\n" + application("east") + application("west")
	listed := pool("app/pools", "x") + "-- app/pools/kustomization.yaml --\nresources: [pool.yaml]\n-- app/kustomization.yaml --\n"
	for name, c := range map[string]struct {
		before, after string
		want          []string
	}{
		"a moved folder":         {pool("a", "x"), pool("b", "z"), []string{" [x] [z]"}},
		"two environments":       {pool("eu", "x") + pool("us", "z"), pool("eu", "x"), []string{"eu [x] [x]", "us [z] []"}},
		"a renamed environment":  {pool("eu", "x") + pool("us", "z"), pool("eu", "x") + pool("america", "w"), []string{"eu [x] [x]", "america [z] [w]"}},
		"a new copy":             {pool("eu", "x"), pool("eu", "x") + pool("us", "z"), []string{" [x] [x z]"}},
		"a second installation":  {pool("pools", "x") + flux("hub", "pools"), pool("pools", "z") + flux("hubs/eu", "pools") + flux("hubs/dev", "none"), []string{"hubs/eu [x] [z]"}},
		"two destinations":       {apps + pool("pools", "x"), apps + pool("pools", "z"), []string{"east [x] [z]", "west [x] [z]"}},
		"taken out of resources": {listed + "resources: [pools]", listed + "resources: []", []string{" [x] []"}},
	} {
		options := pipelinetest.Options()
		entries := target.Compare(pipelinetest.Units(t, options, c.after), pipelinetest.Units(t, options, c.before), false).Entries
		image := func(m target.Member) string { return m.Get("spec", "image").Text() }
		assert.ElementsMatch(t, c.want, lists.Pick(entries, func(e *target.Entry) (string, bool) {
			return fmt.Sprint(e.Target, lists.Map(e.Base, image), lists.Map(e.Head, image)), e.GroupKind == pipelinetest.Pool
		}), name)
	}
}
