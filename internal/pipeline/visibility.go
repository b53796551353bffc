package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// visibleCopy picks which of the same-named objects of several targets a scope (a group of targets that
// is evaluated at once) sees. It returns nil if the scope sees none.
func (p *partition) visibleCopy(copies objectCopies, scope target.Key) *apply.Outcome {
	if p.targets.controllers[copies.name()] != "" {
		return p.visibleController(copies, scope)
	}
	if own := p.ownCopy(copies, scope); own != nil {
		return own
	}
	if inherited := nearestCopyAbove(copies, scope); inherited != nil {
		return inherited
	}
	if len(copies) == 1 {
		return copies[0]
	}
	if scope == outermostScope && !kinds.OwnsMachines(copies.name().GroupKind) {
		return mergeCopies(copies)
	}
	return nil
}

func (p *partition) ownCopy(copies objectCopies, scope target.Key) *apply.Outcome {
	for _, o := range copies {
		if p.keys.scopeOf(o.Target) == scope {
			return o
		}
	}
	return nil
}

func nearestCopyAbove(copies objectCopies, scope target.Key) *apply.Outcome {
	above := lists.Filter(copies, func(o *apply.Outcome) bool { return o.Target.Contains(scope) })
	if len(above) == 0 {
		return nil
	}
	return slices.MaxFunc(above, func(a, b *apply.Outcome) int { return len(a.Target.Folder) - len(b.Target.Folder) })
}

// mergeCopies returns one outcome that changes if any copy does, because an object outside of every
// environment may refer to any of them.
func mergeCopies(copies objectCopies) *apply.Outcome {
	merged := &apply.Outcome{Entry: &target.Entry{Reference: copies.name()}}
	for _, o := range copies {
		merged.Desired = append(merged.Desired, o.Desired...)
		merged.Old = append(merged.Old, o.Old...)
		if o.Changes() {
			merged.Action = apply.Update
		}
	}
	return merged
}

// isMerged recognizes a result of mergeCopies, which no unit delivers.
func isMerged(o *apply.Outcome) bool { return o.RenderedInHead == nil && o.RenderedInBase == nil }

// relevantObjects lists the objects that a scope needs. The outermost scope needs all. Any other needs
// its own objects, their users unless the name is duplicated, whatever all these refer to, and
// nameIndex.shared.
func (p *partition) relevantObjects(scope target.Key) []objectCopies {
	if scope == outermostScope {
		return p.objects
	}
	if p.index == nil {
		p.index = p.newIndex()
	}

	found := reachable(p.index.byScope[scope], p.usersOfOnlyCopy)
	found = reachable(found, func(i int) []int { return p.referredToBy(i, scope) })
	found = append(found, p.index.shared...)
	return lists.Map(lists.SortedUnique(found), func(i int) objectCopies { return p.objects[i] })
}

func (p *partition) usersOfOnlyCopy(i int) []int {
	if len(p.objects[i]) > 1 {
		return nil
	}
	return p.index.users[p.objects[i].name()]
}

func (p *partition) referredToBy(i int, scope target.Key) []int {
	o := p.visibleCopy(p.objects[i], scope)
	if o == nil {
		return nil
	}

	var found []int
	for _, ref := range references(o) {
		if position, ok := p.index.position[ref]; ok {
			found = append(found, position)
		}
	}
	return found
}

// reachable returns start and every index that repeated steps lead to, perhaps with duplicates.
func reachable(start []int, step func(int) []int) []int {
	found := slices.Clone(start)
	seen := map[int]bool{}
	for i := 0; i < len(found); i++ {
		if !seen[found[i]] {
			seen[found[i]] = true
			found = append(found, step(found[i])...)
		}
	}
	return found
}

// nameIndex keeps the cost of a scope from growing with the number of other targets. Its numbers are
// indexes into partition.objects.
type nameIndex struct {
	position map[model.Reference]int
	byScope  map[target.Key][]int
	users    map[model.Reference][]int
	// shared are the objects that rules find without a reference: all controllers, and
	// the CRDs, approvals and the like of the outermost scope.
	shared []int
}

func (p *partition) newIndex() *nameIndex {
	x := &nameIndex{
		position: map[model.Reference]int{},
		byScope:  map[target.Key][]int{},
		users:    map[model.Reference][]int{},
	}
	for i, copies := range p.objects {
		x.position[copies.name()] = i
		if p.targets.controllers[copies.name()] != "" {
			x.shared = append(x.shared, i)
		}
		needsNoReference := manifest.ContentOf(copies.name().GroupKind)&^manifest.Values == 0 // no cluster, pool or unit

		for _, o := range copies {
			scope := p.keys.scopeOf(o.Target)
			x.byScope[scope] = append(x.byScope[scope], i)
			if scope == outermostScope && needsNoReference {
				x.shared = append(x.shared, i)
			}
			for _, ref := range references(o) {
				x.users[ref] = append(x.users[ref], i)
			}
		}
	}
	return x
}

func references(o *apply.Outcome) []model.Reference {
	return lists.FlatMap(slices.Concat(o.Desired, o.Old), func(object *model.Object) []model.Reference {
		return append(manifest.References(object), clusterOf(object))
	})
}
