package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// CandidateFinder compares the candidates that a unit has in two revisions; see candidates.go. It is valid until one
// of the graphs changes.
type CandidateFinder struct {
	unmatched manifest.Memo[[2]lookupInGraph, []providedObject]
	ranks     manifest.Memo[lookupInGraph, map[providedObject]int]
}

type lookupInGraph struct {
	graph *Graph
	ref   model.Reference
}

// Edits lists the changes of candidates that the two renders of a unit do not show.
func (f *CandidateFinder) Edits(base, head *Unit) []CandidateEdit {
	if base.node == nil || head.node == nil {
		return nil
	}
	var edits []CandidateEdit
	for _, ref := range lists.Distinct(head.LookedUpObjects) {
		if !slices.Contains(base.LookedUpObjects, ref) {
			continue
		}
		names := slices.Concat(f.changedNames(base.node, head.node.Graph, ref), f.changedNames(head.node, base.node.Graph, ref))
		if len(names) == 0 {
			continue
		}
		inBase := map[model.Reference]candidates{}
		for _, before := range f.candidatesOf(base.node, ref, names) {
			inBase[before.name] = before
		}
		for _, after := range f.candidatesOf(head.node, ref, names) {
			before, existed := inBase[after.name]
			if !existed {
				continue
			}
			for _, versions := range changedCandidates(before, after) {
				edits = append(edits, CandidateEdit{Name: after.name, base: base.node, head: head.node, lookedUp: ref, before: versions[0], after: versions[1]})
			}
		}
	}
	return edits
}

// changedNames lists the objects of which a unit may read a definition that the other revision lacks. It spares the
// units of a fleet the comparison of all candidates when one site changes.
func (f *CandidateFinder) changedNames(reader *node, other *Graph, ref model.Reference) []string {
	g := reader.Graph
	mayRead := func(p providedObject) bool {
		rank := g.rankProvider(reader, p)
		isFound := func(l lookup) bool {
			return l.ref == ref && slices.ContainsFunc(l.found, func(q providedObject) bool { return p.Name == q.Name && haveSameContent(p, q) })
		}
		return rank != ruledOut && (rank >= f.readerRanks(g, ref)[p] || slices.ContainsFunc(reader.lookups, isFound))
	}

	changed := g.index[ref]
	if shortcut.Allowed() { // Only tests forbid shortcuts.
		unmatched := f.unmatched.Get([2]lookupInGraph{{g, ref}, {other, ref}}, func() []providedObject { return missingFrom(other.index[ref], g.index[ref]) })
		changed = lists.Filter(unmatched, mayRead)
	}
	return lists.Map(changed, func(p providedObject) string { return nameOf(ref, []providedObject{p}).Name })
}

// missingFrom lists the definitions for which the others have no equal one in the same place.
func missingFrom(others, definitions []providedObject) []providedObject {
	type nameAtPlace struct {
		name  string
		place place
	}
	index := map[nameAtPlace][]providedObject{}
	for _, p := range others {
		key := nameAtPlace{p.Name, placeOf(p.provider)}
		index[key] = append(index[key], p)
	}
	return lists.Filter(definitions, func(p providedObject) bool {
		return !slices.ContainsFunc(index[nameAtPlace{p.Name, placeOf(p.provider)}], func(q providedObject) bool { return haveSameContent(p, q) })
	})
}

// candidates are the definitions of one name in one revision, as one unit sees them.
type candidates struct {
	graph *Graph
	name  model.Reference
	// isClusterSecret is true if an ApplicationSet reads the object, and so generates Applications for each of used.
	isClusterSecret bool
	// used are the definitions with which the unit is rendered, and possible also has those that it may read instead.
	used, possible []providedObject
	// byPlace has all definitions, also those that are ruled out.
	byPlace map[place][]providedObject
	// ofOthers has the places of the definitions that another unit reads, and is nearer to.
	ofOthers map[place]bool
}

// candidatesOf returns the candidates for each of the named objects that a unit reads under a key.
func (f *CandidateFinder) candidatesOf(reader *node, ref model.Reference, names []string) (list []candidates) {
	g := reader.Graph
	for _, definitions := range g.definitionsByName(reader, ref) {
		name, nearest := nameOf(ref, definitions), g.nearestOf(reader, definitions)
		if len(nearest) == 0 || !slices.Contains(names, name.Name) {
			continue
		}
		c := candidates{
			graph: g, name: name, isClusterSecret: ref == ClusterSecrets,
			used: g.usedOf(reader, ref, definitions), byPlace: map[place][]providedObject{}, ofOthers: map[place]bool{},
		}
		readerRanks := f.readerRanks(g, ref)
		for _, p := range definitions {
			at := placeOf(p.provider)
			c.byPlace[at] = append(c.byPlace[at], p)
			switch {
			case slices.Contains(nearest, p):
				c.possible = append(c.possible, p)
			case readerRanks[p] > g.rankProvider(reader, p):
				c.ofOthers[at] = true
			case g.mayBeMeantInstead(reader, p, nearest[0]):
				c.possible = append(c.possible, p)
			}
		}
		list = append(list, c)
	}
	return list
}

func (f *CandidateFinder) readerRanks(g *Graph, ref model.Reference) map[providedObject]int {
	return f.ranks.Get(lookupInGraph{g, ref}, func() map[providedObject]int { return g.readerRanks(ref) })
}

// readerRanks has, for each definition that is the nearest of some unit, the best rank that such a unit gives it.
func (g *Graph) readerRanks(ref model.Reference) map[providedObject]int {
	ranks := map[providedObject]int{}
	for _, n := range g.defined {
		if !slices.ContainsFunc(n.lookups, func(l lookup) bool { return l.ref == ref }) {
			continue
		}
		for _, definitions := range g.definitionsByName(n, ref) {
			for _, p := range g.nearestOf(n, definitions) {
				ranks[p] = max(ranks[p], g.rankProvider(n, p))
			}
		}
	}
	return ranks
}

// mayBeMeantInstead reports whether only its distance in the repository speaks against a definition.
func (g *Graph) mayBeMeantInstead(reader *node, p, nearest providedObject) bool {
	rank, best := g.rankProvider(reader, p), g.rankProvider(reader, nearest)
	if best == sameFile {
		// A kustomization, a chart or a controller applies the two objects together. A plain file may be a sample.
		file := nearest.provider.candidate
		return rank != ruledOut && file.Kind == discover.Manifests && !g.claims.isApplied(file.File)
	}
	return rank != ruledOut && withoutDistance(rank) == withoutDistance(best)
}

// changedCandidates returns the old and new version of each candidate whose change the renders do not show. The
// removal of a candidate that was not used is no such change.
func changedCandidates(before, after candidates) (changes [][2]providedObject) {
	if hasStandIn(before, after) {
		return [][2]providedObject{{before.used[0], {}}}
	}

	seen := map[[2]string]bool{}
	for _, p := range after.possible {
		old, isChanged := oldVersionOf(p, before, after)
		if !isChanged {
			continue
		}
		contents := [2]string{before.graph.contentOf(old), after.graph.contentOf(p)}
		isShown := before.usesOnly(contents[0]) && after.usesOnly(contents[1])
		isUnknownInput := slices.Contains(after.used, p) && (before.isAmbiguous() || after.isAmbiguous())
		if !isShown && !isUnknownInput && !seen[contents] {
			seen[contents] = true
			changes = append(changes, [2]providedObject{old, p})
		}
	}
	return changes
}

// hasStandIn reports whether the unit loses the definition that it read, and would be rendered with a copy that
// nothing applies, or with the definition of another unit:
//
//	shop/release.yaml     a HelmRelease that takes its values from the ConfigMap sizes
//	shop/sizes.yaml       the ConfigMap that it read, which the change removes
//	examples/sizes.yaml   a sample, which is now the nearest definition
//
// The release still renders, but the cluster may lack its values. If a controller applied the removed file, only a
// definition in a new place that a controller applies counts as its successor. If the removed file was a plain one,
// any definition does, except one that belonged to another unit, such as blog/sizes.yaml beside blog/release.yaml.
func hasStandIn(before, after candidates) bool {
	remains := func(p providedObject) bool { return len(after.byPlace[placeOf(p.provider)]) > 0 }
	if len(before.used) == 0 || len(after.used) == 0 || slices.ContainsFunc(before.used, remains) {
		return false
	}
	wasApplied := before.used[0].provider.isDefined()
	return !slices.ContainsFunc(after.used, func(p providedObject) bool {
		at := placeOf(p.provider)
		hasMovedHere := len(before.byPlace[at]) == 0
		if wasApplied {
			return hasMovedHere && p.provider.isDefined()
		}
		return !before.ofOthers[at]
	})
}

// oldVersionOf finds what a candidate of the head replaces. The version is empty if that is not known.
func oldVersionOf(p providedObject, before, after candidates) (old providedObject, isChanged bool) {
	content := after.graph.contentOf(p)
	hasContent := func(q providedObject) bool { return before.graph.contentOf(q) == content }
	if inSamePlace := before.byPlace[placeOf(p.provider)]; len(inSamePlace) > 0 {
		return inSamePlace[0], !slices.ContainsFunc(inSamePlace, hasContent)
	}
	if slices.ContainsFunc(before.possible, hasContent) { // It is moved or copied.
		return providedObject{}, false
	}

	remaining := after.contents(after.possible)
	replaced := lists.Filter(before.possible, func(q providedObject) bool { return !slices.Contains(remaining, before.graph.contentOf(q)) })
	if len(replaced) == 0 { // It is added, and may overwrite any other.
		replaced = before.possible
	}
	if len(before.contents(replaced)) == 1 {
		return replaced[0], true
	}
	return providedObject{}, true
}

// contents lists the distinct contents of some definitions.
func (c candidates) contents(definitions []providedObject) []string {
	return lists.Distinct(lists.Map(definitions, c.graph.contentOf))
}

// isAmbiguous reports whether the unit takes the object for an unknown input, whose every edit needs a review anyway.
func (c candidates) isAmbiguous() bool { return !c.isClusterSecret && len(c.contents(c.used)) > 1 }

func (c candidates) usesOnly(content string) bool {
	return slices.Equal(c.contents(c.used), []string{content})
}

// Alternative is a definition of a unit's values that the unit may read, and is not rendered with.
type Alternative struct {
	Name model.Reference
	File string
	// Digest does not cover the values of a Secret.
	Digest string
}

// Alternatives lists the possible definitions of a unit's ConfigMaps and Secrets that differ from the used ones.
func (f *CandidateFinder) Alternatives(u *Unit) (found []Alternative) {
	if u.node == nil {
		return nil
	}
	g := u.node.Graph
	for _, ref := range lists.Filter(lists.Distinct(u.LookedUpObjects), isConfigMapOrSecret) {
		for _, c := range f.candidatesOf(u.node, ref, []string{ref.Name}) {
			used := c.contents(c.used)
			for _, p := range c.possible {
				if !slices.Contains(used, g.contentOf(p)) {
					found = append(found, Alternative{Name: c.name, File: g.positionFile(p.Origin.File), Digest: manifest.Hash(p.PublicContent())})
				}
			}
		}
	}
	return found
}
