package pools

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// operatorReactionTime is how soon after an edit HyperShift's operator normally begins a rollout.
const operatorReactionTime = time.Minute

// slowOperatorReactionTime is the wider window, for an operator that reacted late.
const slowOperatorReactionTime = nodepool.Startup

// poolConfigWrites returns the last writes of a NodePool and of its ConfigMaps, as possible causes of
// its rollout.
func poolConfigWrites(p *nodepool.Pool, updatingConfig nodepool.Condition) []Cause {
	if rollsOnAnyPayloadChange(p) && !showsUpdate(updatingConfig) {
		return nil // such an operator would have reported an edit of these objects in UpdatingConfig
	}
	var out []Cause
	// A new release is listed as a cause already, and accounts for the last write of the NodePool.
	releaseExplainsWrite := rollsOnAnyPayloadChange(p) && changesRelease(p)
	if !releaseExplainsWrite {
		out = lastWrites(p.Object, payload.PoolFields()...)
		for i := range out {
			out[i].title = "configuration of " + out[i].Path
		}
	}
	refs := slices.Concat(p.Object.Get("spec", "config").Items(), p.Object.Get("spec", "tuningConfig").Items())
	for _, ref := range refs {
		if o, ok := p.Snapshot.Get(nodepool.ConfigMapKind, p.Namespace, ref.Get("name").Text()); ok {
			out = append(out, lastWrites(o, "data")...)
		}
	}
	return out
}

// clusterConfigWrites returns the last writes of the HostedCluster's fields that can roll the pool.
func clusterConfigWrites(p *nodepool.Pool) []Cause {
	if p.HostedCluster == nil {
		return nil
	}
	paths := nodepool.PayloadFields()
	if rollsOnAnyPayloadChange(p) {
		paths = append(paths, "spec.release.image") // it holds the image of the nodes' API server proxy
	}
	return lastWrites(p.HostedCluster, paths...)
}

// lastWrites returns a cause that names o for each manager of the given fields, the latest write first.
func lastWrites(o *model.Object, paths ...string) []Cause {
	var out []Cause
	for _, path := range paths {
		by := lastEditor(o, path)
		if by == nil || slices.ContainsFunc(out, func(c Cause) bool { return *c.By == *by }) {
			continue
		}
		out = append(out, Cause{Cause: rollout.Cause{Path: o.Kind + " " + o.Name, Position: o.At(o.Get("metadata", "name"))}, By: by})
	}

	slices.SortStableFunc(out, func(a, b Cause) int { return cmp.Compare(b.By.At, a.By.At) })
	return out
}

// editsNear returns the edits that were made within the given duration of any of the times.
func editsNear(edits []Cause, times []time.Time, within time.Duration) []Cause {
	var out []Cause
	for _, edit := range edits {
		at := parseTime(edit.By.At)
		if slices.ContainsFunc(times, func(t time.Time) bool { return t.Sub(at).Abs() <= within }) {
			out = append(out, edit)
		}
	}
	return out
}

// rollsOnAnyPayloadChange is true for an operator that may also roll nodes for content that it adds
// by itself, such as the image of their API server proxy. Newer operators postpone such changes.
func rollsOnAnyPayloadChange(p *nodepool.Pool) bool { return !p.Operator.DualHash() }
