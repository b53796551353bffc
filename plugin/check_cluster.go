package plugin

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// clusterOptions are the flags that tell charts about the cluster.
type clusterOptions struct {
	lookup []string
}

// lookupAt reads the --lookup files of a revision, "" for the work tree.
func (o *checkOptions) lookupAt(ctx context.Context, ref string) ([]render.File, error) {
	return filesAt(ctx, ref, "--lookup", o.repository.cluster.lookup)
}
