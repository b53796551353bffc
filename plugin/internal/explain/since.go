package explain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// validatePast checks the flags that look back.
func (o *Options) validatePast() error {
	switch {
	case len(o.since) == 0 && !o.history:
		return nil
	case o.watch || len(o.contexts) > 0 || o.shard != nil:
		return errors.New("--since and --history cannot be combined with --watch, --contexts or --shard")
	case len(o.since) > 0 && o.history:
		return errors.New("--since and --history cannot be used together")
	case len(o.since) > 0 && (len(o.selection.states) > 0 || o.issues || len(o.rolls) > 0):
		return errors.New("--since cannot be combined with --state, --issues or --rolls")
	case o.Format == "html" || o.Format == "mermaid":
		return fmt.Errorf("-o %s shows only the current state: use table, json or yaml with --since and --history", o.Format)
	}
	return nil
}

// compare explains the same pools as an earlier input has them, and compares.
func (v *view) compare(ctx context.Context) error {
	earlier := *v.Options
	earlier.Filenames, earlier.Kustomize = v.Options.since, ""
	opts := earlier.FileOptions()
	opts.Kinds, opts.Tolerant = explained, true
	s, err := source.Load(ctx, opts)
	if err != nil {
		return fmt.Errorf("--since: %w", err)
	}
	at := since.Newest(s)
	if !at.IsZero() {
		earlier.params.Now = at
	}
	earlier.params.Assume = nil // they are about the present
	before := &view{Options: &earlier, namespace: v.namespace}
	before.judge(s)
	v.missing = slices.DeleteFunc(v.missing, func(n poolName) bool { return !slices.Contains(before.missing, n) })
	out := since.Compare(since.Moment{Snapshot: s, NodePools: before.pools, Pools: before.clusterPools},
		since.Moment{Snapshot: v.snapshot, NodePools: v.pools, Pools: v.clusterPools})
	if !at.IsZero() {
		out.At = at.UTC().Format(time.RFC3339)
	}
	v.changes = &out
	return nil
}
