package health

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDecide(t *testing.T) {
	for name, c := range map[string]struct {
		signs signs
		want  Health
	}{
		"a manifest":                      {signs{pending: true, held: true}, Unknown},
		"a status without counters":       {signs{reported: true}, Unknown},
		"a blocked rollout":               {signs{reported: true, pending: true, blocked: true, availability: available}, Stuck},
		"a blocked deletion":              {signs{reported: true, pending: true, blocked: true, deleting: true}, Stuck},
		"a blocker beside a wait":         {signs{reported: true, pending: true, blocked: true, held: true}, Stuck},
		"a deletion":                      {signs{reported: true, pending: true, deleting: true, held: true, failed: true}, Deleting},
		"a deferred upgrade":              {signs{reported: true, pending: true, held: true}, Suspended},
		"a pause at rest":                 {signs{reported: true, held: true, availability: available}, Suspended},
		"a rollout past a failed machine": {signs{reported: true, pending: true, failed: true}, Progressing},
		"a node that just went down":      {signs{reported: true, availability: unavailable}, Progressing},
		"a node that stays down":          {signs{reported: true, failed: true, availability: unavailable}, Degraded},
		"a missing Secret at rest":        {signs{reported: true, blocked: true, availability: available}, Degraded},
		"all machines available":          {signs{reported: true, availability: available}, Healthy},
	} {
		assert.Equal(t, c.want, decide(c.signs), name)
	}
}
