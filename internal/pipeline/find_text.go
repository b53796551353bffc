package pipeline

import (
	"bytes"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// HeadManifestsWith returns the manifests of the head's repository that contain a text, also those outside the
// selected paths. It reads every manifest, so it is for questions that few changes raise.
func (c *Change) HeadManifestsWith(text string) []render.File {
	if !c.ComparesRevisions() { // Outside git, the tree is the whole disk.
		return nil
	}
	return manifestsWith(c.head.Graphs, text)
}

// BaseManifestsWith is HeadManifestsWith for the base.
func (c *Change) BaseManifestsWith(text string) []render.File {
	if !c.ComparesRevisions() {
		return nil
	}
	return manifestsWith(c.base.Graphs, text)
}

func manifestsWith(graphs []*render.Graph, text string) (found []render.File) {
	for _, g := range graphs {
		for _, name := range lists.Filter(g.Tree.Files("."), discover.IsManifest) {
			content, _ := g.Tree.ReadFile(name) // A file that cannot be read contains nothing.
			if bytes.Contains(content, []byte(text)) {
				found = append(found, render.File{Name: g.Display(name), Text: content})
			}
		}
	}
	return found
}
