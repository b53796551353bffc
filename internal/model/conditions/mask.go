package conditions

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Masking searches a message with many expressions, and one cause is quoted several times.
var recentlyMasked memo.Cache[string]

// Masked is a controller's message without credentials.
func Masked(message string) string { return recentlyMasked.Get(message, mask.Message) }
