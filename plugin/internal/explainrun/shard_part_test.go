package explainrun

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// TestShardsAreStable: reports of one run may be made by several versions, so that a
// cluster never changes its shard; and shards are of about the same size.
func TestShardsAreStable(t *testing.T) {
	count := map[int]int{}
	shardOf := func(name string) int {
		for i := 1; ; i++ {
			if (&shardFilter{Shard: explain.Shard{Index: i, Of: 20}}).includesCluster("clusters", name) {
				return i
			}
		}
	}
	for i := range 4000 {
		count[shardOf(fmt.Sprintf("hc-%d", i))]++
	}
	for i := 1; i <= 20; i++ {
		assert.InDelta(t, 200, count[i], 60, "shard %d", i)
	}
	assert.Equal(t, []int{10, 8, 6}, []int{shardOf("prod-eu"), shardOf("prod-us"), shardOf("stage")})
}
