package topology

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func TestMaxMinorSkewLimitsDeferrals(t *testing.T) {
	for limit, refused := range []bool{true, false} {
		input := cluster("v1.32.1", "md-0+"+wellknown.DeferUpgradeAnnotation).manifest()
		_, got := evaluate(t, Settings{MaxMinorSkew: &limit}, []string{input}, scene{}.documents(cluster("v1.31.4", "md-0"))...)
		assert.Equal(t, refused, bad(got, "pin/max-minor-skew"), limit)
	}
}
