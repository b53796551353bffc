package textedit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)

func TestReplacements(t *testing.T) {
	assert.Equal(t, "c a b", First("a a b", "a", "b", "b", "c"))
	assert.Equal(t, "b b c", All("a a b", "a", "b", "b", "c"))
}

func TestMissingTextPanics(t *testing.T) {
	assert.Panics(t, func() { First("a", "a", "b", "a", "c") })
	assert.Panics(t, func() { All("a", "a", "b", "b", "c") })
}
