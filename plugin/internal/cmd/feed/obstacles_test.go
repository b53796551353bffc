package feed

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
)

func TestEachObstacleIsNamedOnce(t *testing.T) {
	blocked := func(machine, sentence string) *pool.Status {
		return &pool.Status{Health: health.Progressing, Obstacle: &health.Obstacle{Object: machine, Sentence: sentence, Brief: "a budget"}}
	}
	polls := []*pool.Status{
		blocked("a", "first refusal"),
		blocked("a", "other numbers of pods"),
		{Health: health.Progressing},
		blocked("a", "next pod"),
		blocked("b", "next machine"),
		{Health: health.Healthy},
		blocked("b", "next rollout"),
	}
	messages := func(log ObstacleLog) (out []string) {
		for _, p := range polls {
			for _, e := range log.Record([]*pool.Status{p}) {
				out = append(out, e.Message)
			}
		}
		return out
	}

	assert.Equal(t, []string{"Progressing: first refusal", "Progressing: next machine", "Progressing: next rollout"}, messages(ObstacleLog{}))
	assert.Equal(t, []string{"Progressing: a budget", "Progressing: a budget"}, messages(ObstacleLog{Brief: true}))
}
