package wording

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestComposedReasonKeepsKeyAndTextApart(t *testing.T) {
	pruned := New("it is pruned", "Flux prunes the object")

	reason := Join(Name("NodePool 100%"), Format(" leaves %s: %s", " is removed from %s, so %s", "pools", pruned))

	assert.Equal(t, "NodePool 100% leaves pools: it is pruned", reason.Key())
	assert.Equal(t, "NodePool 100% is removed from pools, so Flux prunes the object", reason.String())
}
