package manifest_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestMemoKeepsNoValueAfterAPanic(t *testing.T) {
	var memo manifest.Memo[string, int]
	assert.Panics(t, func() { memo.Get("key", func() int { panic("bug") }) })

	assert.Equal(t, 1, memo.Get("key", func() int { return 1 }))
	assert.Equal(t, 1, memo.Get("key", func() int { return 2 }))
}
