package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// claims say which seeds read a file or name a folder, themselves or through units below them.
type claims struct{ readers, namers map[string][]*node }

func newClaims(delivered []*node) claims {
	c := claims{make(map[string][]*node, 2*len(delivered)), make(map[string][]*node, len(delivered))}
	add := func(into map[string][]*node, names []string, seed *node) {
		for _, name := range names {
			if list := into[name]; len(list) == 0 || list[len(list)-1] != seed {
				into[name] = append(list, seed)
			}
		}
	}
	for _, n := range delivered {
		add(c.readers, n.claimed(), n.seed)
		add(c.namers, n.folders, n.seed)
	}
	return c
}

// around lists the seeds that name a folder above a file.
func (c claims) around(file string) []*node {
	var out []*node
	for dir := range revision.Ancestors(file) {
		out = append(out, c.namers[dir]...)
	}
	return out
}

// of lists the seeds that decide whether the file of a definition is applied. An Argo CD
// Application is often applied by hand from inside a delivered folder, so only reading
// its file counts.
func (c claims) of(seed *node) []*node {
	if seed.def.GroupKind() == manifest.Release {
		return nil
	}
	file := seed.root.candidate.File
	if readers := c.readers[file]; len(readers) > 0 || seed.def.Group() == manifest.Application.Group {
		return readers
	}
	return c.around(file)
}

// seeds keeps the definitions that no other one delivers. Of several that deliver each
// other, the first stays.
func (c claims) seeds(candidates []*node) []*node {
	order := map[*node]int{}
	for i, n := range candidates {
		order[n] = i
	}
	return lists.Filter(candidates, func(n *node) bool {
		return !slices.ContainsFunc(c.of(n), func(other *node) bool {
			if other == n {
				return false
			}
			return order[other] < order[n] || !slices.Contains(c.of(other), n)
		})
	})
}

// bootstrap reports whether a seed is a Flux installation: a Kustomization that delivers
// itself, or a FluxInstance that syncs a source.
func (c claims) bootstrap(seed *node) bool {
	if seed != nil && seed.id.Kind == manifest.FluxInstance.Kind {
		return seed.def.Find("spec", "sync").Exists()
	}
	return seed != nil && seed.id.Kind == manifest.Kustomization.Kind && slices.Contains(c.readers[seed.root.candidate.File], seed)
}
