package conditions

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// recentlyMasked avoids running many regular expressions on a message that is quoted repeatedly.
var recentlyMasked memo.Cache[string]

// MaskMessage hides the credentials in a controller's message.
func MaskMessage(message string) string { return recentlyMasked.Get(message, mask.Message) }
