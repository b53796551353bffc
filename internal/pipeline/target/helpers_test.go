package target_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var file = pipelinetest.File

// pool is the pool a in a folder. Its image tells the copies apart.
func pool(dir, image string) string { return namedPool(dir, "a", image) }

func namedPool(dir, name, image string) string {
	return file(dir+"/"+name+".yaml", pipelinetest.Object(pipelinetest.Pool, "name: "+name, "image: "+image))
}

func teamPool(dir, image string) string {
	return file(dir+"/a.yaml", pipelinetest.Object(pipelinetest.Pool, "name: a, namespace: team", "image: "+image))
}

func chart(dir, image string) string {
	return pipelinetest.Chart(dir, pipelinetest.Object(pipelinetest.Pool, "name: a", "image: "+image))
}

func kustomization(dir, resources string) string {
	return file(dir+"/kustomization.yaml", "resources: ["+resources+"]\n")
}

// flux is a Kustomization that is defined in a folder.
func flux(dir, name, spec string) string {
	return file(dir+"/"+name+".yaml", pipelinetest.Object(manifest.Kustomization, "name: "+name, spec))
}

// installation is a Kustomization that delivers its own folder.
func installation(dir, name string) string { return flux(dir, name, "path: "+dir) }

func application(dir, name, path, cluster string) string {
	spec := "source: {path: " + path + "}, destination: {name: " + cluster + "}"
	return file(dir+"/"+name+".yaml", pipelinetest.Object(manifest.Application, "name: "+name, spec))
}

func compare(t *testing.T, before, after string) *target.Comparison {
	t.Helper()
	return target.Compare(units(t, after), units(t, before), false)
}

// units renders a repository. The user has selected all but the units whose file has "context" in its path.
func units(t *testing.T, files string) []*render.Unit {
	t.Helper()
	all := pipelinetest.Units(t, pipelinetest.Options(), files)
	for _, u := range all {
		u.Selected = !strings.Contains(u.Position().File, "context")
	}
	return all
}

// outline gives a line for each entry of a pool, with its target and the images of both sides:
//
//	eu: [old] -> [new]
//	[old] -> [] in team, dormant: new
func outline(c *target.Comparison) []string {
	image := func(m target.DeliveredObject) string { return m.Get("spec", "image").Text() }
	var lines []string
	for _, e := range c.Entries {
		if e.GroupKind != pipelinetest.Pool {
			continue
		}
		line := fmt.Sprintf("%v -> %v", lists.Map(e.RenderedInBase, image), lists.Map(e.RenderedInHead, image))
		if e.Target != (target.Key{}) {
			line = e.Target.String() + ": " + line
		}
		if e.Namespace != "default" {
			line += " in " + e.Namespace
		}
		if e.UndeliveredManifest != nil {
			line += ", dormant: " + e.UndeliveredManifest.Get("spec", "image").Text()
		}
		lines = append(lines, line)
	}
	return lines
}

// outlines are changes with the outline that each must give.
type outlines map[string]struct {
	before, after string
	want          []string
}

func (rows outlines) run(t *testing.T) {
	t.Helper()
	for name, row := range rows {
		t.Run(name, func(t *testing.T) { assert.ElementsMatch(t, row.want, outline(compare(t, row.before, row.after))) })
	}
}
