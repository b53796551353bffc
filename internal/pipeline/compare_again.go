package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Rebuild returns a new graph of the same revision, which renders some units more thoroughly.
type Rebuild func(*render.Graph) (*render.Graph, error)

// CompareAgain repeats a comparison with rebuilt graphs. It leaves c as it is.
func (c *Change) CompareAgain(rebuild Rebuild) (*Change, error) {
	base, err := c.base.rebuilt(rebuild) // its URLs decide which hosts the head may contact
	if err != nil {
		return nil, err
	}
	head, err := c.head.rebuilt(rebuild)
	if err != nil {
		return nil, err
	}

	if c.comparesRevisions {
		files := map[string]ChangedFile{}
		for name, file := range c.Files {
			repository := slices.Index(c.head.Graphs, file.head) // every side has its graphs in the same order
			files[name] = ChangedFile{name: file.name, head: head.Graphs[repository], base: base.Graphs[repository]}
		}
		return (&Revisions{Head: head, Base: base, Files: files, ref: c.baseRef}).Compare(c.Mode)
	}

	if base != nil {
		if err := base.Render(isSelected); err != nil {
			return nil, err
		}
	}
	if err := head.Render(isSelected); err != nil {
		return nil, err
	}
	second, err := Compare(head, base, c.Mode)
	if err != nil {
		return nil, err
	}
	second.Files = c.Files
	return second, nil
}

// RenderHeadAgain renders only the head again, for a caller that must then read more of a live cluster.
func (c *Change) RenderHeadAgain(rebuild Rebuild) (*Side, error) {
	head, err := c.head.rebuilt(rebuild)
	if err != nil {
		return nil, err
	}
	return head, head.Render(isSelected)
}

func (s *Side) rebuilt(rebuild Rebuild) (*Side, error) {
	if s == nil {
		return nil, nil // There is no base.
	}
	second := *s
	second.Graphs = nil
	for _, g := range s.Graphs {
		graph, err := rebuild(g)
		if err != nil {
			return nil, err
		}
		second.Graphs = append(second.Graphs, graph)
	}
	return &second, nil
}
