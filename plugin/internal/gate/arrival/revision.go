package arrival

import (
	"context"
	"errors"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/synced"
)

// statusLag is how much later than its write a reading may show the revision of the delivery tool.
const statusLag = 5 * time.Second

// errStatusPending puts a decision off until the next reading.
var errStatusPending = errors.New("it has earlier values again, and Flux shows no later revision")

// toolWentBack is for an object to which its delivery tool has given earlier values. That is a
// rollback unless the tool shows a later revision, such as a revert that the clone lacks.
func (p *pass) toolWentBack(ctx context.Context, e *edit, live *model.Object) (bool, error) {
	namespaces := synced.Namespaces([]*model.Object{live})
	if len(namespaces) == 0 || p.history.Precedes == nil {
		return true, nil // nothing shows a later revision: that takes Flux, and a clone to compare with
	}
	units, err := p.Units(ctx, namespaces)
	if err != nil {
		return false, err
	}

	if id := synced.AttemptedID(units, live); id != "" && id != p.history.Head.ID {
		return p.history.Precedes(ctx, id), nil
	}

	if p.lostAt[e].IsZero() {
		p.lostAt[e] = p.Now
	}
	if p.Now.Sub(p.lostAt[e]) < statusLag {
		return false, errStatusPending
	}
	return true, nil
}
