package gaps

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// dependencyClosure is a set of units, with all that they depend on. For a HelmRelease, these are the
// Kustomization that applies it, and those that apply its values and its source.
type dependencyClosure map[*render.Unit]bool

func (c dependencyClosure) has(u *target.Unit) bool { return c[u.Unit] }

func (c dependencyClosure) add(u *render.Unit) {
	if u == nil || c[u] {
		return
	}
	c[u] = true
	c.add(u.Parent)
	for _, dependency := range u.Providers {
		c.add(dependency)
	}
}
