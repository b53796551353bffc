package arrival

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestWarningOfARefusal(t *testing.T) {
	ref := model.Reference{Namespace: "prod", Name: "web"}
	for name, c := range map[string]struct {
		created, exists, dropped bool
		outcome                  editStatus
		want                     int
	}{
		"an update":                       {exists: true, want: 1},
		"the base was never created":      {},
		"the cluster has accepted it":     {exists: true, outcome: applied},
		"a new object":                    {created: true, want: 1},
		"the pool is not waited for then": {dropped: true, want: 1},
	} {
		e := &edit{ref: ref, created: c.created}
		pool := &Pool{edits: []*edit{e}}
		p := &planner{Plan: Plan{Pools: []*Pool{pool}, refusals: []model.Reference{ref, ref}}}
		p.noteRefusals()

		first := &poll{follower: NewFollower(&p.Plan, History{})}
		first.follower.progressOf(e).status = c.outcome
		first.follower.notAwaited[pool] = c.dropped
		if c.exists {
			first.follower.progressOf(e).seen = true
		}
		first.confirmRefusals()

		assert.Equal(t, c.want, len(p.Notes)+len(first.result.Notes), name)
	}
}
