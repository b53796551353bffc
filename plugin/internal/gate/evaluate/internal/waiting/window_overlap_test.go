package waiting

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

func TestDisjointWindows(t *testing.T) {
	// days is a window in March. A day of 0 leaves that end open.
	days := func(from, until int, sync *target.Unit) window {
		day := func(n int) time.Time {
			if n == 0 {
				return time.Time{}
			}
			return time.Date(2030, time.March, n, 0, 0, 0, 0, time.UTC)
		}
		return window{approval.Entry{NotBefore: day(from), Until: day(until)}, sync}
	}
	east, west := new(target.Unit), new(target.Unit)
	for name, c := range map[string]struct {
		windows  []window
		findings int
	}{
		"no limits":                   {[]window{days(0, 0, east), days(0, 0, east)}, 0},
		"they overlap":                {[]window{days(1, 3, east), days(2, 4, east)}, 0},
		"one opens as another closes": {[]window{days(1, 2, east), days(2, 3, east)}, 1},
		"open ends that never meet":   {[]window{days(0, 2, east), days(0, 0, east), days(5, 0, east)}, 1},
		"they sync separately":        {[]window{days(1, 2, east), days(3, 4, west)}, 0},
	} {
		assert.Len(t, disjointWindows(c.windows), c.findings, name)
	}
}
