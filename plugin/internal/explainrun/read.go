package explainrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// read reads files.
func (o *run) read(ctx context.Context) (*model.Snapshot, error) {
	opts := o.Files
	opts.Kinds, opts.Tolerant = explained, true
	if o.Demo {
		return LoadDemo(ctx, opts)
	}
	s, err := source.Load(ctx, opts)
	if err == nil {
		err = oneOrigin(s)
	}
	return s, err
}

// oneOrigin refuses dumps of several management clusters that have a pool or a cluster of
// the same name: what belongs to one would be told of the other.
func oneOrigin(s *model.Snapshot) error {
	roots := []model.GroupKind{nodepool.NodePoolKind, nodepool.HostedClusterKind, pools.ClusterKind}
	for _, r := range s.Repeats() {
		a, b := r.Kept.Get("metadata", "uid").Text(), r.Dropped.Get("metadata", "uid").Text()
		if a == "" || b == "" || a == b || !slices.Contains(roots, r.Kept.GroupKind()) {
			continue
		}
		one, other, folders := model.Environments(r.Dropped, r.Kept)
		if !folders {
			one, other = r.Dropped.Origin.File, r.Kept.Origin.File
		}
		return fmt.Errorf("%s %s/%s has different UIDs in %s and %s: explain dumps from different management clusters or times separately",
			r.Kept.Kind, r.Kept.Namespace, r.Kept.Name, one, other)
	}
	return nil
}

// explained reports whether objects of the kind can matter to an explanation.
func explained(gk model.GroupKind) bool {
	return nodepool.Relevant(gk) || pools.Relevant(gk) || install.Reads(gk) || health.Reads(gk)
}

// unreadable lists files below directories that could not be read although the
// rest was.
func unreadable(s *model.Snapshot) []model.NotEvaluated {
	// Broken files go first: a summary names only one, and hundreds of charts may be remote.
	var broken, unrendered []model.Problem
	for _, p := range s.Problems() {
		switch {
		case p.Idle:
		case p.Unrendered: // its own advice names flags of check
			p.How = "if it makes pools, render it and give explain the output, or use check"
			unrendered = append(unrendered, p)
		default:
			broken = append(broken, p)
		}
	}
	return checkrun.Unread(append(broken, unrendered...))
}
