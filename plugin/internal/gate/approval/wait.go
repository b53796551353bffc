package approval

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Wait is an approved change whose maintenance window has not opened.
type Wait struct {
	Subject Subject
	Opens   time.Time
	// StoredAt is the position of the approval.
	StoredAt model.Position
}
