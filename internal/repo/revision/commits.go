package revision

import (
	"cmp"
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

// Commits reads successive commits through a single git process. It is not safe for concurrent use, but
// its trees are.
type Commits struct {
	objects *blobReader
	// last is cached, because each commit is compared with both of its neighbors.
	last    *Tree
	lastRef string
}

// OpenCommits prepares to read the repository at dir until ctx ends.
func OpenCommits(ctx context.Context, dir string) *Commits {
	return &Commits{objects: &blobReader{ctx: ctx, dir: dir}}
}

// Tree returns the tree of a revision. Unlike Commit, it ignores RequireContent.
func (c *Commits) Tree(ref string) (*Tree, error) {
	if c.last != nil && ref == c.lastRef {
		return c.last, nil
	}
	files, err := listCommit(c.objects, ref, "")
	if ctx := c.objects.ctx; err != nil {
		return nil, cmp.Or(ctx.Err(), git.Repository{Dir: c.objects.dir}.UnreadableError(ctx, ref))
	}
	c.last = files.tree()
	c.lastRef = ref
	return c.last, nil
}
