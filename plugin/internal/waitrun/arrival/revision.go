package arrival

import (
	"context"
	"errors"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/synced"
)

// statusLag is how long after a write Flux's status may take to show the revision.
const statusLag = 5 * time.Second

// errStatusPending postpones a decision until the next poll.
var errStatusPending = errors.New("the object has its earlier values again, and Flux does not report a later revision yet")

// showsNoLaterRevision is for an object to which the delivery tool has given earlier values. That is a
// rollback unless Flux reports a later revision, such as a revert that the clone lacks.
func (p *poll) showsNoLaterRevision(ctx context.Context, e *edit, live *model.Object) (bool, error) {
	progress := p.follower.progressOf(e)
	namespaces := synced.Namespaces([]*model.Object{live})
	if len(namespaces) == 0 || p.follower.history.Precedes == nil {
		return true, nil // seeing a later revision needs Flux, and a clone to compare with
	}
	units, err := p.input.Units(ctx, namespaces)
	if err != nil {
		return false, err
	}

	if id := synced.AttemptedID(units, live); id != "" && id != p.follower.history.Head.ID {
		return p.follower.history.Precedes(ctx, id), nil
	}

	if progress.lostAt.IsZero() {
		progress.lostAt = p.input.Now
	}
	if p.input.Now.Sub(progress.lostAt) < statusLag {
		return false, errStatusPending
	}
	return true, nil
}
