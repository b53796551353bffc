package arrival

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// reactionTime is how long a pool gets to react to a change that cannot be compared. It has to cover
// the sync: Argo CD looks for commits every three minutes by default.
const reactionTime = 5 * time.Minute

// reactionState says whether a pool has reacted to a change that cannot be compared.
type reactionState int

const (
	reactionNotPolled reactionState = iota
	reactionAwaited
	// reactionOver means that the pool has reacted, or that reactionTime has passed.
	reactionOver
)

// reaction has what the previous poll showed of a pool whose reaction is awaited.
type reaction struct {
	state   reactionState
	spec    string
	rolling bool
}

// awaitReaction handles a change that cannot be compared, such as that of a Secret. It waits until the
// pool's spec changes or it starts to roll, for at most reactionTime.
func (p *poll) awaitReaction(live propagation.Pool) propagation.Delay {
	const why = "only a Secret, a controller or a value that cannot be read changes, so wait cannot see when the change is applied"
	ref := live.Reference()
	progress := p.follower.progressOfPool(live)
	previous := progress.reaction
	current := reaction{state: reactionAwaited, spec: Fingerprint(live.Object), rolling: p.input.Rolling[ref]}

	switch {
	case previous.state == reactionNotPolled: // there is nothing to compare with yet
	case previous.state == reactionOver:
		current.state = reactionOver
	case current.spec != previous.spec, current.rolling && !previous.rolling:
		current.state = reactionOver
		p.note("%s: %s; the pool has reacted", displayName(ref), why)
	case p.input.Now.Sub(p.follower.started) >= reactionTime:
		current.state = reactionOver
		p.note("%s: %s; the pool did not react within %s", displayName(ref), why, reactionTime)
	}
	progress.reaction = current

	if current.state == reactionOver {
		return propagation.Delay{}
	}
	return notArrived(ref, "NotComparable", fmt.Sprintf("%s; waiting up to %s for the pool to react", why, reactionTime))
}

// Fingerprint changes with every edit of a pool, except for what scaling writes.
func Fingerprint(pool *model.Object) string {
	parts := []string{pool.Get("metadata", "uid").Text()}
	for name, v := range pool.Get("spec").Fields() {
		if name != "replicas" && name != "providerIDList" {
			parts = append(parts, name, manifest.Canonical(v))
		}
	}
	return manifest.Hash(parts...)
}
