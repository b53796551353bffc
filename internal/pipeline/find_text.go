package pipeline

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// FindInHead returns where each manifest of the head's repository first has one of the texts, also outside the
// selected paths. It reads every manifest, so it is for questions that few changes raise.
func (c *Change) FindInHead(texts ...string) (found []model.Position) {
	if !c.ComparesRevisions() { // Outside git, the tree is the whole disk.
		return nil
	}
	for _, g := range c.head.Graphs {
		for _, name := range lists.Filter(g.Tree.Files("."), discover.IsManifest) {
			content, _ := g.Tree.ReadFile(name) // A file that cannot be read contains nothing.
			for _, text := range texts {
				if before, _, has := bytes.Cut(content, []byte(text)); has {
					found = append(found, model.Position{File: g.Display(name), Line: 1 + bytes.Count(before, []byte("\n"))})
					break
				}
			}
		}
	}
	return found
}
