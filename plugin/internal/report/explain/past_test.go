package explain

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

func TestHistoryFitsTheTerminal(t *testing.T) {
	upgrade := pools.Cause{Cause: rollout.Cause{Path: "spec.template.spec.version", From: "v1.32.1", To: "v1.33.1"}}
	list := []pools.Event{
		{At: "2026-03-01T08:00:00Z", Object: "MachineSet/shop-web-7d9fk", Machines: 1, LastMachine: "2026-03-01T08:00:02Z"},
		{At: "2026-09-20T09:00:00Z", Object: "MachineSet/shop-web-c2x8p", Machines: 3, LastMachine: "2026-09-20T09:25:00Z", Why: []pools.Cause{upgrade}},
	}

	for _, width := range []int{60, 80, 100, 160} {
		text := rolloutTable(list, display.Style{Width: width})

		assert.Contains(t, text, "v1.33.1", width)
		assert.NotContains(t, text, "after 0 min", width)
		for line := range strings.SplitSeq(text, "\n") {
			assert.LessOrEqual(t, len(line), width, line)
		}
	}
}
