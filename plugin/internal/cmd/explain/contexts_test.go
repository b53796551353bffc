package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

func TestContextsAreDealt(t *testing.T) {
	contexts := []string{"a", "b", "c", "d", "e"}
	assert.Equal(t, []string{"a", "d"}, contextsOfShard(contexts, report.Shard{Index: 1, Of: 3}))
	assert.Equal(t, []string{"c"}, contextsOfShard(contexts, report.Shard{Index: 3, Of: 3}))
	assert.Empty(t, contextsOfShard(contexts, report.Shard{Index: 7, Of: 7}))
}
