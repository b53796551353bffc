package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// visibleCopy resolves an object's name for one management cluster, if several folders may define it. A
// pool in eu/prod that names the template small gets:
//
//  1. the template in eu/prod;
//  2. else the nearest one above it, such as that in eu;
//  3. else the only one, even if that is in eu/test;
//  4. else none, as when only us and asia have one. The result is then nil.
//
// A pool outside of all these folders is in the outermost scope, and may mean any of the templates.
func (p *partition) visibleCopy(copies objectCopies, scope target.Key) *apply.Outcome {
	if p.targets.controllerInstalledBy[copies.name()] != "" {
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

// copiesHiddenBy leaves out controllers, which are compared by themselves, and the copies in a kustomization that
// only repeats what Flux or Argo CD delivers.
func (p *partition) copiesHiddenBy(visible *apply.Outcome, copies objectCopies, scope target.Key) objectCopies {
	if len(copies) < 2 || p.targets.controllerInstalledBy[copies.name()] != "" {
		return nil
	}
	return lists.Filter(copies, func(o *apply.Outcome) bool {
		return o != visible && o.CopyOf == nil && p.keys.scopeOf(o.Target) == scope
	})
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
