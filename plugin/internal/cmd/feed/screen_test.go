package feed

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var noon = time.Date(2026, 12, 10, 12, 0, 0, 0, time.UTC)

func poolWith(name string, h health.Health) *pool.Status {
	return &pool.Status{
		ID:     pool.ID{Kind: "MachineDeployment", Namespace: "fleet", Name: name},
		Health: h, Desired: new(6), UpToDate: new(3), Available: new(6), Live: &pool.Live{},
	}
}

func asPerson(t *testing.T) {
	t.Setenv("CI", "")
	t.Setenv("TERM", "xterm")
}

// drawn returns the rows of one frame. It requires that they fit, and that the cursor returns above them.
func drawn(t *testing.T, view pool.View, width, height int) []string {
	t.Helper()
	asPerson(t)
	window := terminal.Open(t, width, height)
	NewScreen(window.Device, false).Draw(view)

	text, end, _ := strings.Cut(strings.TrimPrefix(window.Close(), wrapOff+"\r\n"), wrapOn)
	rows := strings.Split(text, "\r\n")
	require.Equal(t, fmt.Sprintf(cursorUpFormat, len(rows)), end)
	require.LessOrEqual(t, len(rows), height/2)
	for _, row := range rows {
		require.LessOrEqual(t, len([]rune(row))+strings.Count(row, "界"), width, row)
		require.False(t, strings.ContainsFunc(row, unicode.IsControl), "%q", row)
	}
	return rows
}

func TestOnlyAPersonGetsTheView(t *testing.T) {
	asPerson(t)
	device := terminal.Open(t, 80, 24).Device
	assert.True(t, NewScreen(device, false).CanDraw())
	assert.False(t, NewScreen(&bytes.Buffer{}, false).CanDraw(), "a pipe")
	assert.False(t, NewScreen(terminal.Open(t, 0, 0).Device, false).CanDraw(), "no size")

	for name, value := range map[string]string{"CI": "true", "TERM": "dumb"} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(name, value)
			assert.False(t, NewScreen(device, false).CanDraw())
		})
	}
}

func TestALowWindowShowsTheWorstPools(t *testing.T) {
	blocked := poolWith("blocked", health.Progressing)
	blocked.Obstacle = &health.Obstacle{Brief: "budget payments/ledger blocks a drain"}
	view := pool.View{ReadAt: noon, Pools: []*pool.Status{
		poolWith("a", health.Healthy), poolWith("b", health.Progressing), poolWith("c", health.Progressing), blocked, poolWith("stuck", health.Stuck),
	}}

	assert.Regexp(t, `^5 pools: 1 Stuck, 3 Progressing, 1 Healthy  \(as of 12:00:00Z\)
.*NAME .*
.*stuck +Stuck +3/6.*
.*blocked +Progressing +3/6.*
  budget payments/ledger blocks a drain
and 2 pools: 2 Progressing$`, strings.Join(drawn(t, view, 80, 12), "\n"))
	assert.Len(t, drawn(t, view, 80, 14), 7)
	assert.NotContains(t, strings.Join(drawn(t, view, 80, 14), "\n"), "\nand ")
}

func TestTheTableSaysWhereAPoolIsAndWhyItsRolloutHasNotBegun(t *testing.T) {
	waiting, elsewhere := poolWith("workers-of-the-shop-in-europe", health.Progressing), poolWith("workers", health.Healthy)
	waiting.Live.EditPending = true
	waiting.WaitingFor = "Cluster/shop: the change is not applied yet"
	elsewhere.Namespace = "other"

	rows := drawn(t, pool.View{ReadAt: noon, Pools: []*pool.Status{waiting, elsewhere}}, 80, 24)
	require.Len(t, rows, 4)
	assert.Regexp(t, `^fleet +workers-of-the-shop-in-europe +Progressing +\?/6`, rows[2])
	assert.Equal(t, "  waiting for Cluster/shop: the change is not applied yet", rows[3])
}

func TestTheTimeLeftNeedsACurrentReading(t *testing.T) {
	rolling := poolWith("web", health.Progressing)
	rolling.Live.TimeLeft = health.Estimate{Left: 70 * time.Minute, PerMachine: 4 * time.Minute, Expires: noon}

	for name, test := range map[string]struct {
		view pool.View
		want bool
	}{
		"current":    {view: pool.View{ReadAt: noon}, want: true},
		"expired":    {view: pool.View{ReadAt: noon.Add(time.Second)}},
		"throttled":  {view: pool.View{ReadAt: noon, Stale: true}},
		"unreadable": {view: pool.View{ReadAt: noon, Err: errors.New("connection refused")}},
	} {
		t.Run(name, func(t *testing.T) {
			for _, test.view.Pools = range [][]*pool.Status{{rolling}, {rolling, poolWith("db", health.Stuck)}} {
				text := strings.Join(drawn(t, test.view, 80, 24), "\n")
				assert.Equal(t, test.want, strings.Contains(text, "70m left if the recent pace holds"), text)
				assert.Equal(t, test.view.Err != nil, strings.Contains(text, "cannot be read: connection refused"), text)
				assert.NotContains(t, text, "Healthy", "a script may be waiting for this word")
			}
		})
	}
}

func TestTextFromTheClusterCannotMoveTheCursor(t *testing.T) {
	hostile := "a\x1b[2J\x1b[5A\r\n\t\b\v\u009bH\x1b]0;title\a" + strings.Repeat("界", 50)
	blocked, stuck := poolWith(hostile, health.Progressing), poolWith("stuck", health.Stuck)
	blocked.Obstacle = &health.Obstacle{Sentence: hostile, Brief: hostile}
	stuck.Cause = &pool.Cause{Object: hostile, Message: hostile, Text: hostile}
	stuck.Live.Machines = []health.MachineState{{Object: &model.Object{Name: hostile}, Step: hostile}}

	for _, pools := range [][]*pool.Status{{blocked}, {stuck}, {blocked, stuck}} {
		view := pool.View{ReadAt: noon, Pools: pools, Notes: []string{hostile}, Err: errors.New(hostile)}
		for _, width := range []int{minWidth, 80, 200} {
			drawn(t, view, width, minHeight)
			drawn(t, view, width, 12)
			assert.Contains(t, strings.Join(drawn(t, view, width, 200), ""), `a\u001b[2J`)
		}
	}
}

func TestEachFailingPoolGetsItsRowBeforeAMessageGetsASecond(t *testing.T) {
	var view pool.View
	for _, name := range []string{"a", "b", "c", "d", "e", "f"} {
		p := poolWith("pool-"+name, health.Stuck)
		p.Cause = &pool.Cause{Object: "Machine/m", Message: "launching failed: " + strings.Repeat("and then ", 25) + "no quota"}
		view.Pools = append(view.Pools, p)
	}
	view.Pools = append(view.Pools, poolWith("rolling", health.Progressing))

	for _, test := range []struct{ height, wantPools, wantMessages int }{
		{height: 12, wantPools: 3},
		{height: 18, wantPools: 7},
		{height: 24, wantPools: 7, wantMessages: 3},
		{height: 30, wantPools: 7, wantMessages: 6},
	} {
		t.Run(fmt.Sprint(test.height), func(t *testing.T) {
			text := strings.Join(drawn(t, view, 80, test.height), "\n")
			assert.Equal(t, test.wantPools, strings.Count(text, " 3/6 "), text)
			assert.Equal(t, test.wantMessages, strings.Count(text, "\n  launching failed"), text)
			assert.Equal(t, test.wantMessages, strings.Count(text, "no quota"), text)
			assert.Equal(t, test.wantPools < len(view.Pools), strings.Contains(text, "\nand "), text)
		})
	}
}

func TestTheViewOfOnePoolNamesItsTargetUnlessABlockerNeedsTheRow(t *testing.T) {
	p := poolWith("workers", health.Progressing)
	p.Summary = "6 of 6 machines are available."
	p.Rollout.Target.Text = "4.19.5 -> 4.20.9"
	p.Live.SecretState = "NewRollout"
	p.Obstacle = &health.Obstacle{Sentence: "a budget blocks a drain"}
	view := pool.View{ReadAt: noon, Pools: []*pool.Status{p}}

	const target, blocker = "Change: 4.19.5 -> 4.20.9  Secrets: NewRollout", "A budget blocks a drain."
	assert.Equal(t, []string{target, p.Summary, blocker}, drawn(t, view, 80, 24)[1:])
	assert.Equal(t, []string{target, blocker}, drawn(t, view, 80, 6)[1:])
	assert.Equal(t, []string{blocker}, drawn(t, view, 80, 4)[1:])

	p.Rollout.Target.Text = strings.Repeat("new configuration, ", 9)
	assert.Regexp(t, `^Change: new .*\.\.\.  Secrets: NewRollout$`, drawn(t, view, 80, 24)[1])
}
