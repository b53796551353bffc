package pipeline_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var coreProvider = model.GroupKind{Group: "operator.cluster.x-k8s.io", Kind: "CoreProvider"}

func coreIn(folder, name, version string) string {
	return file(folder+"/core.yaml", pipelinetest.Object(coreProvider, "name: "+name, "version: "+version))
}

// releasesByPool has the releases of Cluster API that the scope of each reported pool sees.
func releasesByPool(change *pipeline.Change) map[string]string {
	releases := map[string]string{}
	for _, s := range change.Scopes {
		versions := lists.Map(s.Desired.Every(coreProvider), func(o *model.Object) string { return o.Find("spec", "version").Text() })
		for _, o := range lists.Filter(s.Desired.Every(pipelinetest.Pool), s.Reports) {
			releases[o.Name] += strings.Join(versions, " ")
		}
	}
	return releases
}

func TestWhichControllerJudgesAPool(t *testing.T) {
	application := func(name, folder, destination string) string {
		spec := "source: {path: " + folder + "}, destination: {name: " + destination + ", namespace: default}"
		return file("apps/"+folder+".yaml", pipelinetest.Object(manifest.Application, "name: "+name, spec))
	}
	pools := file("eu/pool.yaml", pool("eu", "")) + file("us/pool.yaml", pool("us", ""))
	withFlux := file("eu/sync.yaml", fluxKustomization("eu", "path: eu")) + file("us/sync.yaml", fluxKustomization("us", "path: us"))
	withRoots := application("root", "eu", "in-cluster") + application("root", "us", "in-cluster")
	withDestinations := application("eu", "eu", "east") + application("us", "us", "west")
	older := coreIn("eu", "core", "v1.11.0")
	newer := coreIn("us", "core", "v1.12.0")

	for name, tc := range map[string]struct{ files, eu, us string }{
		"Flux installations":                {withFlux + older + newer, "v1.11.0", "v1.12.0"},
		"destinations":                      {withDestinations + older + newer, "v1.11.0", "v1.12.0"},
		"plain folders":                     {older + newer, "v1.11.0", "v1.12.0"},
		"objects of different names":        {withFlux + older + coreIn("us", "capi", "v1.12.0"), "v1.11.0", "v1.12.0"},
		"an installation that shows none":   {withFlux + older, "v1.11.0", ""},
		"a root unit that shows none":       {withRoots + older, "v1.11.0", ""},
		"a destination may be another name": {withDestinations + older, "v1.11.0", "v1.11.0"},
		"folders may be one cluster":        {older, "v1.11.0", "v1.11.0"},
		"its own wins over a shared one":    {withFlux + older + coreIn("shared", "capi", "v1.10.0"), "v1.11.0", "v1.10.0"},
	} {
		t.Run(name, func(t *testing.T) {
			change := compared(t, pools+tc.files, pools+tc.files, pipeline.Mode{})
			assert.Equal(t, map[string]string{"eu": tc.eu, "us": tc.us}, releasesByPool(change))
		})
	}

	t.Run("an upgrade reaches only the pools that it may manage", func(t *testing.T) {
		before := pools + withFlux + older + newer + file("elsewhere/pool.yaml", pool("unplaced", ""))
		after := replaced(t, before, [2]string{"v1.12.0", "v1.12.1"})
		change := compared(t, before, after, pipeline.Mode{ChangedOnly: true})
		assert.Equal(t, map[string]string{"us": "v1.12.1", "unplaced": "v1.12.1"}, releasesByPool(change))
	})
}
