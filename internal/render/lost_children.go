package render

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The output of a unit that is not built lacks the units that it defines. This file follows the
// definitions in its files instead, to find out whether pools are missing with them.

// AsOmittedPart marks the gap of a part without which the rest of its unit is built.
func (gap Gap) AsOmittedPart() Gap {
	gap.kustomize.omitted = true
	return gap
}

// AsFailedBuild marks the gap of a kustomization that does not build from what is at hand.
func (gap Gap) AsFailedBuild() Gap {
	gap.kustomize.failedBuild = true
	return gap
}

// StopsBuild reports whether a gap keeps the files of its unit from being rendered.
func (gap Gap) StopsBuild() bool {
	switch {
	case gap.Cause == MattersIfChanged, gap.Cause == NamelessObject, gap.Extent != AnyObjects:
		return false
	case gap.kustomize.omitted:
		return gap.Cause == Broken
	}
	return true
}

// IsUnbuilt reports whether the output of a unit lacks what its own files define, whether or not
// the real tool would build it.
func (u *Unit) IsUnbuilt() bool { return slices.ContainsFunc(u.Gaps, Gap.StopsBuild) }

// lostPools is what the files of an unbuilt unit show of the pools below it.
type lostPools struct {
	// children are the definitions that lead to pools.
	children []ID
	// units are those with the pools and those on the way to them, planned from their files as they are.
	units []*node
	// unreadable is true if a template or patch may define a unit that reads this repository.
	unreadable bool
}

func (l lostPools) any() bool { return l.unreadable || len(l.units) > 0 }

func (u *Unit) lostPools() lostPools {
	if u.lost == nil {
		return lostPools{}
	}
	return u.lost()
}

// LostChildren lists the definitions in the files of an unbuilt unit that lead to pools. Their
// namespaces are those of the files.
func (u *Unit) LostChildren() []ID { return u.lostPools().children }

func (n *node) findLostPools() lostPools {
	waitsForDownload := n.output == nil && n.Remote
	if n.lastBuilt != nil || !waitsForDownload && !n.isUnbuilt() {
		return lostPools{}
	}

	lost := lostPools{unreadable: n.hasUnreadableDefinitions()}
	seen := map[*Object]bool{}
	for _, def := range n.definitionsOnlyInFiles() {
		if units := n.followDefinition(def, seen, 0); len(units) > 0 {
			lost.children = append(lost.children, ID{def.Kind, def.Namespace, def.Name})
			lost.units = append(lost.units, units...)
		}
	}
	return lost
}

func (n *node) isUnbuilt() bool {
	return n.output != nil && slices.ContainsFunc(n.output.Gaps, Gap.StopsBuild)
}

type definitionsKey string

func (n *node) definitionsOnlyInFiles() []*Object {
	var missing []*Object
	for _, name := range n.possibleInputs() {
		for _, def := range n.Graph.definitionsIn(name) {
			isRendered := func(o *Object) bool { return o.Kind == def.Kind && o.Name == def.Name }
			if !n.isOnlyChartContent(name) && !slices.ContainsFunc(n.objects(), isRendered) {
				missing = append(missing, def)
			}
		}
	}
	return missing
}

// possibleInputs adds the folder of a kustomization whose list of resources cannot be read.
func (n *node) possibleInputs() []string {
	files := slices.Clip(n.inputFiles)
	for _, name := range lists.Filter(n.inputFiles, kustomize.IsFile) {
		if n.Graph.store.File(n.Graph.Tree, name).Err != nil {
			files = append(files, n.Graph.Tree.Files(path.Dir(name))...)
		}
	}
	return lists.Distinct(files)
}

// definitionsIn returns the same objects for each call.
func (g *Graph) definitionsIn(name string) []*Object {
	return OncePerGraph(g, definitionsKey(name), func() []*Object {
		file := g.Manifests(name)
		if file == nil {
			return nil
		}

		out := new(Output)
		out.Add(lists.Filter(file.Objects, manifest.IsUnit))
		out.DefaultNamespace(g.Namespace)
		return out.Objects
	})
}

// followDefinition plans a child that is no part of the graph, and lists the units that lead to pools, at or below it.
func (n *node) followDefinition(def *Object, seen map[*Object]bool, depth int) []*node {
	id := ID{def.Kind, def.Namespace, def.Name}
	if seen[def] || depth == maxDepth || n.isSelfOrAncestor(id, def) {
		return nil
	}
	seen[def] = true

	child := &node{id: id, definition: def, parent: n, layoutRoot: n.layoutRoot, sources: new(remoteSources), offline: true}
	child.destination = cmp.Or(DestinationOf(def.Object), n.destination)
	child.top = cmp.Or(n.top, child)
	n.Graph.plan(child)
	if child.isIgnored {
		return nil
	}
	if child.rendersEagerly() && len(child.downloads) == 0 {
		child.Render()
	}

	// The build of the parent may have completed a path that does not exist.
	isIncomplete := child.missingFolder != "" || strings.Contains(def.Find("spec", "path").Text(), "${")
	hasPools := isIncomplete || child.findPoolEvidence() != noPools
	below := lists.Filter(child.objects(), func(o *Object) bool { return manifest.IsUnit(o.Object) })
	if child.output == nil || child.isUnbuilt() {
		hasPools = hasPools || child.hasUnreadableDefinitions()
		below = append(below, child.definitionsOnlyInFiles()...)
	}

	var found []*node
	for _, next := range below {
		found = append(found, child.followDefinition(next, seen, depth+1)...)
	}
	// What a unit in between reads reaches the pools too, such as the files of an ApplicationSet.
	if hasPools || len(found) > 0 {
		found = append(found, child)
	}
	return found
}

var (
	// gitSourceField matches a field by which a definition reads a repository, and no published chart.
	gitSourceField = regexp.MustCompile(`\bpath["']?\s*:|GitRepository`)
	// pathPatch matches a JSON patch or a replacement of that path.
	pathPatch = regexp.MustCompile(`spec[/.](sources?[/.](\d+[/.])?)?path\b`)
)

// hasUnreadableDefinitions searches the files that are no plain manifests, such as templates and broken YAML.
func (n *node) hasUnreadableDefinitions() bool {
	for _, name := range lists.Filter(n.inputFiles, MayAffectOutput) {
		file := n.Graph.Manifests(name)
		isPlain := file != nil && file.Err == nil && len(file.Other) == 0
		if isPlain && !n.isOnlyChartContent(name) {
			continue
		}

		signs := n.Graph.definitionSignsIn(name)
		if signs.readsGit || signs.patchesPath && !n.isOnlyChartContent(name) {
			return true
		}
	}
	return false
}

// definitionSigns are what the text of a file shows of Flux and Argo CD objects.
type definitionSigns struct {
	// readsGit is true if the file may define one that reads a git repository.
	readsGit bool
	// patchesPath is true if the file may change the path that one reads.
	patchesPath bool
}

type definitionSignsKey string

// definitionSignsIn searches each file once, since all releases of a chart ask about its templates.
func (g *Graph) definitionSignsIn(name string) definitionSigns {
	return OncePerGraph(g, definitionSignsKey(name), func() definitionSigns {
		data, _ := g.Tree.ReadFile(name) // a file that cannot be read shows nothing
		text := lineComment.ReplaceAllString(string(data), "")
		return definitionSigns{
			readsGit:    manifest.ContentMentionedIn(text).Has(manifest.Definitions) && gitSourceField.MatchString(text),
			patchesPath: pathPatch.MatchString(text),
		}
	})
}

// addLostInputs makes a gap depend on what only the pools below it read. Their other files are
// units of the layout, and get verdicts there.
func (g *Graph) addLostInputs(u *Unit, gap *Gap) {
	if g.Other == nil || !gap.StopsBuild() {
		return
	}

	for _, n := range u.lostPools().units {
		for _, l := range n.lookups {
			if l.ref.Group == "" && l.ref.Name != "" {
				gap.MayRead.Objects = append(slices.Clip(gap.MayRead.Objects), kinds.Link{Kind: l.ref.Kind, Name: l.ref.Name})
			}
		}
		for _, name := range n.inputFiles {
			// Stored approvals do not hold these files, so an unchanged one must not count.
			if !g.fileUsage().read[name] && g.Tree.ID(name) != g.Other.ID(name) {
				gap.MayRead.Files = append(slices.Clip(gap.MayRead.Files), name)
			}
		}
	}
}

// LeadsToPools reports whether a unit or one below it shows pools.
func (u *Unit) LeadsToPools() bool {
	return u.ShowsPools() || u.node != nil && u.node.childrenShowPools()
}

func (n *node) childrenShowPools() bool {
	for _, child := range n.Graph.children([]*node{n}) {
		if child.Job == nil || child.isIgnored { // without a job, another unit delivers it
			continue
		}
		if child.findPoolEvidence() != noPools || child.findLostPools().any() || child.childrenShowPools() {
			return true
		}
	}
	return false
}
