package explain_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

func liveText(s pool.Status) string {
	return strings.Join(explain.LiveRows(pool.View{Pools: []*pool.Status{&s}}, display.Style{Width: 120}, 12), "\n")
}

func liveNodePool(t *testing.T, name string) pool.Status {
	t.Helper()
	p := demo(t, name).Pools[0]
	s := explainrun.NodePoolStatus(p)
	s.Live = pool.NewLive(p.Health(), "")
	return s
}

func TestLiveViewQuotesOnlyAnUnrecognizedCause(t *testing.T) {
	assert.Contains(t, liveText(liveNodePool(t, "signage")), "Node signage-b has failed.\n  InplaceUpgradeFailed: node signage-b: the disk is full\n")
	assert.NotContains(t, liveText(liveNodePool(t, "drained")), "cannot evict pod")
}

func TestLiveViewMarksOnlyTheNodeWhoseUpdateFailed(t *testing.T) {
	assert.Regexp(t, `signage-b +update failed .*\n  2 more +running$`, liveText(liveNodePool(t, "signage")))
}

func TestLiveViewShortensAnImageDigest(t *testing.T) {
	s := liveNodePool(t, "signage")
	s.Cause.Summary = "cannot pull registry.example/os@sha256:" + strings.Repeat("0123456789abcdef", 4) + ": timeout"
	assert.Contains(t, liveText(s), "registry.example/os@sha256:0123456789ab...: timeout")
}
