package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
)

// show gives the follower a look, with a filter of healths, and returns what it prints.
func show(t *testing.T, f *changePrinter, all []pool.Status, healths ...health.Health) string {
	t.Helper()
	var out bytes.Buffer
	f.out = &out
	shown := map[pool.ID]bool{}
	for _, p := range all {
		if len(healths) == 0 || slices.Contains(healths, p.Health) {
			shown[p.ID] = true
		}
	}
	require.NoError(t, f.update(slices.Clone(all), shown, time.Date(2026, 9, 20, 10, 0, 0, 0, time.UTC)))
	return out.String()
}

func TestFollowerSaysWhatChanged(t *testing.T) {
	f, now := &changePrinter{}, demoPools(t, 2)
	before := slices.Clone(now)
	before[1].Rollout.Payload = "00000001"
	assert.Equal(t, 2, strings.Count(show(t, f, before), "\n"))
	assert.Empty(t, show(t, f, before))
	out := show(t, f, now[1:])
	assert.Contains(t, out, "payload 00000001 becomes "+cmp.Or(now[1].Rollout.Payload, "not known"))
	assert.Contains(t, out, " clusters/"+now[0].Name+" is gone")
	assert.Contains(t, f.summary(), "3 polls, 2 changes")
}

func TestFollowerTellsEachChangeOnceInTheWordsOfHealth(t *testing.T) {
	f := &changePrinter{brief: true}
	p := pool.Status{ID: pool.ID{Kind: "MachineDeployment", Namespace: "shop", Name: "web"}, Health: health.Healthy, State: "Steady", Available: new(2)}
	told := func() string {
		return strings.TrimPrefix(show(t, f, []pool.Status{p}), "2026-09-20T10:00:00Z MachineDeployment shop/web ")
	}
	assert.Equal(t, "Healthy (2 available)\n", told())

	p.Health = health.Progressing
	p.State = "Rolling"
	p.Available = new(1)
	p.WaitingFor = "a Node"
	assert.Equal(t, "Healthy becomes Progressing (1 available): waiting for a Node\n", told())

	p.Rollout.Machines = "counted in other words"
	assert.Empty(t, told())

	p.Health = health.Stuck
	p.Cause = &pool.Cause{Object: "Machine/web-0", Text: "no quota"}
	assert.Equal(t, "Progressing becomes Stuck: cause: Machine/web-0: no quota\n", told())

	p.Available = new(0)
	assert.Equal(t, "Stuck (0 available)\n", told())
}

func TestAPoolThatLeavesTheFilterIsNotGone(t *testing.T) {
	f, all := &changePrinter{}, demoPools(t, 2)
	all[0].Health, all[1].Health = health.Stuck, health.Healthy
	assert.Equal(t, 1, strings.Count(show(t, f, all, health.Stuck), "\n"))
	all[0].Health, all[1].Health = health.Healthy, health.Stuck
	assert.Regexp(t, `^\S+ \S+ Stuck becomes Healthy\n\S+ \S+ Healthy becomes Stuck\n$`, show(t, f, all, health.Stuck))
	assert.Empty(t, show(t, f, all[1:], health.Stuck), "a pool that is not shown goes in silence")
	assert.Contains(t, f.summary(), "pools at the end: 1 Stuck")
}

// TestFollowerIsCalm: of very many pools it tells what they have in common, and once.
func TestFollowerIsCalm(t *testing.T) {
	f, all := &changePrinter{maxNames: 2}, demoPools(t, 5000)
	out := show(t, f, all)
	lines := strings.Count(out, "\n")
	assert.Less(t, lines, 30, out)
	assert.Regexp(t, `(?m)^2026-09-20T10:00:00Z \d+ pools: Healthy, Steady \(\S+, \S+, and [\d,]+ more\)$`, out)

	for i := range all[:400] {
		all[i].State, all[i].Rollout = "NewRollout", pool.Rollout{Payload: fmt.Sprint(i)}
	}
	out = show(t, f, all)
	assert.Less(t, strings.Count(out, "\n"), lines)
	assert.Contains(t, out, "pools: Steady becomes NewRollout (")
}

// demoPools repeats the NodePools of the sample, each with a name of its own.
func demoPools(t *testing.T, n int) []pool.Status {
	t.Helper()
	sample := demoReport(t).Pools
	out := make([]pool.Status, n)
	for i := range out {
		out[i] = explainrun.NodePoolStatus(sample[i%len(sample)])
		out[i].Name = fmt.Sprintf("%s-%05d", out[i].Name, i)
	}
	return out
}

func TestHistoryBelowTheLiveViewHasOneLineForEachMachine(t *testing.T) {
	t.Setenv("CI", "")
	t.Setenv("TERM", "xterm")
	const size = 24
	live := &changePrinter{brief: true, screen: feed.NewScreen(terminal.Open(t, 80, 24).Device, false)}
	piped := &changePrinter{brief: true}

	var history, log string
	poll := func(target string, upToDate, outdated, available int) {
		p := pool.Status{
			ID: pool.ID{Kind: "NodePool", Namespace: "clusters", Name: "web"}, Health: health.Progressing, Rolling: true,
			Desired: new(size), UpToDate: &upToDate, Available: &available,
			Rollout: pool.Rollout{Outdated: &outdated, Target: pool.Target{Text: target, Key: target}},
		}
		history += show(t, live, []pool.Status{p})
		log += show(t, piped, []pool.Status{p})
	}

	for done := range size {
		poll("4.19.5 -> 4.20.5", done+1, size-done, size)
		poll("4.19.5 -> 4.20.5", done+1, size-done, size+1)
		poll("4.19.5 -> 4.20.5", done+1, size-done-1, size)
	}
	assert.Equal(t, 1+size, strings.Count(history, "\n"), history)
	assert.Contains(t, history, "Z clusters/web 7 of 24 machines done\n")
	assert.Equal(t, 3*size, strings.Count(log, "\n"), "a pipe gets every change")

	poll("4.19.5 -> 4.20.9", 0, size, size)
	for _, text := range []string{history, log} {
		assert.True(t, strings.HasSuffix(text, "new target: 4.19.5 -> 4.20.9\n"), text)
	}
}
