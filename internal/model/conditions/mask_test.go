package conditions

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// There are more messages than slots, so some share one.
func TestMaskedEqualsMaskingAnew(t *testing.T) {
	for i := range 1024 {
		message := fmt.Sprintf("attempt %d failed with password=hunter%d", i, i)
		want := mask.Message(message)

		assert.NotEqual(t, message, want)
		assert.Equal(t, want, MaskMessage(message))
		assert.Equal(t, want, MaskMessage(message), "the second time")
	}
}
