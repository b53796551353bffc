package feed

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
)

// ObstacleLog names each obstacle of a rollout once. A budget may refuse and allow evictions many times
// during one drain, so a comparison with the previous poll would repeat it.
type ObstacleLog struct {
	// Brief is for large fleets. It leaves out the machine, so that a budget is named once for each pool.
	Brief bool
	named map[pool.ID][]obstacleKey
}

// obstacleKey omits the sentence, whose numbers of pods can change with every poll.
type obstacleKey struct{ object, brief string }

// Record returns an event for each obstacle that is new. It forgets the pools that are Healthy or gone.
func (l *ObstacleLog) Record(pools []*pool.Status) []Event {
	var events []Event
	named := map[pool.ID][]obstacleKey{}
	for _, p := range pools {
		if p.Health == health.Healthy {
			continue
		}
		keys := l.named[p.ID]
		if p.Obstacle != nil {
			if key, text := l.describe(p.Obstacle); !slices.Contains(keys, key) {
				keys = append(keys, key)
				events = append(events, Event{Type: Changed, Status: *p, Message: string(p.Health) + ": " + text})
			}
		}
		if len(keys) > 0 {
			named[p.ID] = keys
		}
	}
	l.named = named
	return events
}

func (l *ObstacleLog) describe(o *health.Obstacle) (obstacleKey, string) {
	if l.Brief {
		return obstacleKey{brief: o.Brief}, o.Brief
	}
	return obstacleKey{object: o.Object, brief: o.Brief}, o.Sentence
}
