package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// If a unit cannot be built here, the units that it defines are lost from the graph:
//
//	Kustomization "parent"  path: ./units, whose kustomization.yaml fails to build
//	units/pools.yaml        Kustomization "pools", with path: ./pools
//	pools/workers.yaml      a MachineDeployment
//
// "parent" has no pool in its own files, so its failure seems to hide none. This file reads "pools"
// directly from units/pools.yaml, and follows it to see whether pools are lost too.
//
// A node is the graph's record of a Unit. It is rendered once a build was tried, and unbuilt if that failed.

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
	waitsForDownload := !n.isRendered() && n.Remote
	lacksOutput := waitsForDownload || n.isUnbuilt()
	usesOutputOfEarlierCommit := n.lastGoodBuild != nil
	if !lacksOutput || usesOutputOfEarlierCommit {
		return lostPools{}
	}

	return n.Graph.lostByBuild.Get(buildKey{n.UnitInfo, n.output}, n.followLostDefinitions)
}

// buildKey identifies one plan of a unit, before or after it is rendered.
type buildKey struct {
	plan   *UnitInfo
	output *Output
}

func (n *node) followLostDefinitions() lostPools {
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

func (n *node) isUnbuilt() bool { return n.hasGap(Gap.StopsBuild) }

type definitionsKey string

// definitionsOnlyInFiles lists the Flux and Argo CD objects that are in the unit's files, but not in its output.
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

// possibleInputs lists the unit's files. A kustomization.yaml that does not parse may list any file of its folder.
func (n *node) possibleInputs() []string {
	files := slices.Clip(n.inputFiles)
	for _, name := range lists.Filter(n.inputFiles, kustomize.IsFile) {
		if n.Graph.store.File(n.Graph.Tree, name).Err != nil {
			files = append(files, n.Graph.Tree.Files(path.Dir(name))...)
		}
	}
	return lists.Distinct(files)
}

// definitionsIn lists the Flux and Argo CD objects in a file. Each call returns the same pointers, by which
// followDefinition detects cycles.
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

// followDefinition lists the units that lead to pools, among def and its descendants.
func (n *node) followDefinition(def *Object, seen map[*Object]bool, depth int) []*node {
	id := ID{def.Kind, def.Namespace, def.Name}
	if seen[def] || n.isSelfOrAncestor(id, def) {
		return nil
	}
	seen[def] = true

	child := n.detachedChild(id, def)
	contents := child.examine(n.Graph)
	if child.isIgnored {
		return nil
	}

	var found []*node
	if depth+1 < maxDepth {
		for _, next := range contents.below {
			found = append(found, child.followDefinition(next, seen, depth+1)...)
		}
	}
	// A unit that is only above the pools counts too, because its inputs can change them. For example, an
	// ApplicationSet may read the parameters of its Applications from files.
	if contents.hasPools || len(found) > 0 {
		found = append(found, child)
	}
	return found
}

// addLostInputs handles an edit of a ConfigMap, Secret or values file that a lost unit reads. No output shows
// its effect, so it would pass unseen. gap is the record of u's failed build, and the gate fails if
// anything in gap.MayRead changes, so those inputs are added there. The manifests of lost units need no
// such help, because they are still checked as plain files.
func (g *Graph) addLostInputs(u *Unit, gap *Gap) {
	if !g.isComparison() || !gap.StopsBuild() {
		return
	}

	changedInputs := func(n *node) []string {
		return lists.Filter(n.inputFiles, func(name string) bool {
			// Adding an unchanged file would alter the gap's digest, which users' existing approvals must match.
			return !g.fileUsage().read[name] && g.Tree.ID(name) != g.Other.ID(name)
		})
	}
	var files []string
	for _, n := range u.lostPools().units {
		for _, l := range n.lookups {
			if isConfigMapOrSecret(l.ref) && l.ref.Name != "" {
				gap.MayRead.Objects = append(slices.Clip(gap.MayRead.Objects), kinds.Link{Kind: l.ref.Kind, Name: l.ref.Name})
			}
		}
		files = append(files, g.changedByLostUnit.Get(n.UnitInfo, func() []string { return changedInputs(n) })...)
	}
	gap.MayRead.Files = append(slices.Clip(gap.MayRead.Files), files...)
}
