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

// visibleCopy picks what a scope sees under a name, nil for nothing. The first rule that applies decides.
func (p *partition) visibleCopy(copies namesakes, scope target.Key) *apply.Outcome {
	if p.sites.controllers[copies.name()] != "" {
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
	if scope == outermost && !kinds.OwnsMachines(copies.name().GroupKind) {
		return mergeCopies(copies)
	}
	return nil
}

func (p *partition) ownCopy(copies namesakes, scope target.Key) *apply.Outcome {
	for _, o := range copies {
		if p.keys.of(o.Target) == scope {
			return o
		}
	}
	return nil
}

func nearestCopyAbove(copies namesakes, scope target.Key) *apply.Outcome {
	above := lists.Filter(copies, func(o *apply.Outcome) bool { return o.Target.Contains(scope) })
	if len(above) == 0 {
		return nil
	}
	return slices.MaxFunc(above, func(a, b *apply.Outcome) int { return len(a.Target.Folder) - len(b.Target.Folder) })
}

// mergeCopies makes one outcome that changes if any copy does. An object outside of every
// environment may refer to any of them.
func mergeCopies(copies namesakes) *apply.Outcome {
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
func isMerged(o *apply.Outcome) bool { return o.Head == nil && o.Base == nil }

// relevantNames lists the names that bear on a scope. The outermost gets all. Any other gets its
// own, the users of those that only it has, whatever all of them refer to, and the shared ones.
func (p *partition) relevantNames(scope target.Key) []namesakes {
	if scope == outermost {
		return p.names
	}
	if p.index == nil {
		p.index = p.newIndex()
	}

	found := reachable(p.index.own[scope], p.usersOfOnlyCopy)
	found = reachable(found, func(i int) []int { return p.referredToBy(i, scope) })
	found = append(found, p.index.shared...)
	return lists.Map(lists.Set(found), func(i int) namesakes { return p.names[i] })
}

func (p *partition) usersOfOnlyCopy(i int) []int {
	if len(p.names[i]) > 1 {
		return nil
	}
	return p.index.users[p.names[i].name()]
}

func (p *partition) referredToBy(i int, scope target.Key) []int {
	o := p.visibleCopy(p.names[i], scope)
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

// reachable lists the start and all that repeated steps lead to, perhaps more than once.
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

// nameIndex keeps the cost of a scope from growing with the number of other targets.
// Its numbers are positions in partition.names.
type nameIndex struct {
	position map[model.Reference]int
	own      map[target.Key][]int
	users    map[model.Reference][]int
	// shared are the objects that rules find without a reference: all controllers, and
	// the CRDs, approvals and the like of the outermost scope.
	shared []int
}

func (p *partition) newIndex() *nameIndex {
	x := &nameIndex{
		position: map[model.Reference]int{},
		own:      map[target.Key][]int{},
		users:    map[model.Reference][]int{},
	}
	for i, copies := range p.names {
		x.position[copies.name()] = i
		if p.sites.controllers[copies.name()] != "" {
			x.shared = append(x.shared, i)
		}
		needsNoReference := manifest.ContentOf(copies.name().GroupKind)&^manifest.Values == 0

		for _, o := range copies {
			scope := p.keys.of(o.Target)
			x.own[scope] = append(x.own[scope], i)
			if scope == outermost && needsNoReference {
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
	return lists.Concat(slices.Concat(o.Desired, o.Old), func(object *model.Object) []model.Reference {
		return append(manifest.References(object), clusterOf(object))
	})
}
