package render

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// detachedChild returns a child of n that is not in the graph, and that downloads nothing.
func (n *node) detachedChild(id ID, def *Object) *node {
	child := &node{
		id:             id,
		definition:     def,
		parent:         n,
		discoveredRoot: n.discoveredRoot,
		destination:    cmp.Or(DestinationOf(def.Object), n.destination),
		sources:        new(remoteSources),
		offline:        true,
	}
	child.topUnit = cmp.Or(n.topUnit, child)
	return child
}

// childContents is what a detached child shows by itself.
type childContents struct {
	job      *Job
	hasPools bool
	// below are the Flux and Argo CD objects that the child may apply.
	below []*Object
}

// pluginKey identifies the plan of an Application that uses a plugin. Its parent only decides where paths start.
type pluginKey struct {
	def   *Object
	roots string
}

// examine plans a detached child, and searches it.
//
// A plugin with "path: ." may read every file, including those of all other Applications. Each such Application
// is then a child of all the others, so they share its result.
func (n *node) examine(g *Graph) childContents {
	if !usesPlugin(n.definition) {
		return n.planAndSearch(g)
	}
	key := pluginKey{n.definition, strings.Join(g.rootsFor(n.rootFile()), "\n")}
	contents := g.pluginContents.Get(key, func() childContents { return n.planAndSearch(g) })
	n.Job = contents.job
	return contents
}

func usesPlugin(def *Object) bool {
	hasPlugin := func(source model.Value) bool { return source.Find("plugin").Exists() }
	return def.GroupKind() == manifest.Application &&
		(hasPlugin(def.Find("spec", "source")) || slices.ContainsFunc(def.Find("spec", "sources").Items(), hasPlugin))
}

func (n *node) planAndSearch(g *Graph) childContents {
	g.plan(n)
	if n.isIgnored {
		return childContents{job: n.Job}
	}
	// Render the child only if the graph would do so at once: if that is free, or may reveal further units.
	if n.rendersEagerly() && len(n.downloads) == 0 {
		n.Render()
	}

	// A patch or variable of the parent may complete the path, which can then lead anywhere.
	isIncomplete := n.missingFolder != "" || strings.Contains(n.definition.Find("spec", "path").Text(), "${")
	contents := childContents{
		job:      n.Job,
		hasPools: isIncomplete || n.findPoolEvidence() != noPools,
		below:    lists.Filter(n.objects(), func(o *Object) bool { return manifest.IsUnit(o.Object) }),
	}
	if !n.isRendered() || n.isUnbuilt() {
		contents.hasPools = contents.hasPools || n.hasUnreadableDefinitions()
		contents.below = append(contents.below, n.definitionsOnlyInFiles()...)
	}
	return contents
}
