package topology

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// What a pool runs is assumed where its object is not there; what pins say is not.
func TestLeftBehindAsFarAsKnown(t *testing.T) {
	for _, v := range []struct {
		old, pin string
		assumed  bool
	}{
		{"md-0", "md-0@v1.31.0", true},
		{"md-0", "md-0@v1.29.0", false},
		{"md-0@v1.30.0", "md-0@v1.31.0", false},
	} {
		base := scene{without: []string{"workers"}}.documents(cluster("v1.30.0", v.old))
		_, got := evaluate(t, gateOn(), []string{cluster("v1.34.0", v.pin).manifest()}, base...)
		i := slices.IndexFunc(got.Findings, func(f model.Finding) bool { return f.Rule == "topology/skew-pinned-worker" })
		require.GreaterOrEqual(t, i, 0, v.pin)
		assert.Equal(t, v.assumed, got.Findings[i].Assumed, v.pin)
	}
}
