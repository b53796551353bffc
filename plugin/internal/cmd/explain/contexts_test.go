package explain

import (
	"testing"

	"github.com/stretchr/testify/assert"

	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

func TestContextsAreDealt(t *testing.T) {
	contexts := []string{"a", "b", "c", "d", "e"}
	assert.Equal(t, []string{"a", "d"}, contextsOfShard(contexts, explainreport.Shard{Index: 1, Of: 3}))
	assert.Equal(t, []string{"c"}, contextsOfShard(contexts, explainreport.Shard{Index: 3, Of: 3}))
	assert.Empty(t, contextsOfShard(contexts, explainreport.Shard{Index: 7, Of: 7}))
}
