package wait

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/terminal"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

func withHealth(name string, h health.Health, available int) poolStatus {
	s := poolStatus{Status: pool.Status{ID: pool.ID{Kind: "NodePool", Namespace: "clusters", Name: name}, Health: h, Available: &available}}
	if h == health.Healthy {
		s.waitState = healthy
	}
	return s
}

func only(s poolStatus) pollResult { return pollResult{pools: []poolStatus{s}} }

func TestVerdicts(t *testing.T) {
	healthy, rolling, stuck := only(withHealth("a", health.Healthy, 2)), only(withHealth("a", health.Progressing, 1)), only(withHealth("a", health.Stuck, 1))
	edited := only(withHealth("a", health.Stuck, 1))
	edited.pools[0].generation++
	autoscaled, reshaped := only(withHealth("a", health.Progressing, 1)), only(withHealth("a", health.Progressing, 1))
	autoscaled.pools[0].autoscaled, reshaped.pools[0].specFingerprint = true, "new"
	// Pool b keeps the command running after a has been Healthy.
	beside := func(a pollResult, b health.Health) pollResult {
		return pollResult{pools: []poolStatus{a.pools[0], withHealth("b", b, 1)}}
	}
	first := beside(healthy, health.Progressing)
	unread, unsynced := healthy, stuck
	unread.err, unsynced.whyUnsynced = errors.New("refused"), "not applied"
	stale := func(r pollResult) pollResult {
		r.stale = true
		return r
	}
	toRepair := only(withHealth("a", health.Stuck, 1))
	toRepair.pools[0].awaitsRepair = true
	moved := only(withHealth("a", health.Stuck, 0))
	moved.pools[0].generation++
	failedInPlace := only(withHealth("a", health.Stuck, 1))
	failedInPlace.pools[0].Cause = &pool.Cause{Reason: nodepool.InPlaceFailed}
	failedInPlace.pools[0].Since = time.Unix(0, 0)
	rolledBack := healthy
	rolledBack.rolledBack = []string{"NodePool clusters/a"}
	for name, c := range map[string]struct {
		// readings are 20 seconds apart.
		readings []pollResult
		want     decision
	}{
		"one healthy reading":           {[]pollResult{healthy}, confirmSuccess},
		"two":                           {[]pollResult{healthy, healthy}, succeeded},
		"two, but not in a row":         {[]pollResult{healthy, rolling, healthy}, confirmSuccess},
		"an autoscaler after health":    {[]pollResult{healthy, autoscaled}, succeeded},
		"an autoscaler before health":   {[]pollResult{autoscaled, autoscaled}, pollLater},
		"a repair after health":         {[]pollResult{first, first, beside(rolling, health.Healthy)}, confirmSuccess},
		"a failure after health":        {[]pollResult{first, first, beside(stuck, health.Healthy)}, pollLater},
		"a late edit":                   {[]pollResult{healthy, reshaped}, pollLater},
		"an old reading":                {[]pollResult{healthy, unread}, pollLater},
		"a suspended pool":              {[]pollResult{only(withHealth("a", health.Suspended, 2))}, pollLater},
		"a pool without status":         {[]pollResult{only(withHealth("a", health.Unknown, 0))}, pollLater},
		"a short failure":               {[]pollResult{stuck, stuck}, pollLater},
		"a node retries in place":       {slices.Repeat([]pollResult{failedInPlace}, 8), pollLater},
		"a node keeps failing in place": {slices.Repeat([]pollResult{failedInPlace}, 9), failed},
		"a lasting failure":             {[]pollResult{stuck, stuck, stuck}, failed},
		"a failure with progress":       {[]pollResult{stuck, stuck, only(withHealth("a", health.Stuck, 2))}, pollLater},
		"a failure with an edit":        {[]pollResult{stuck, stuck, edited}, pollLater},
		"a failure before the commit":   {[]pollResult{unsynced, unsynced, unsynced, stuck}, pollLater},
		"a failure that comes and goes": {[]pollResult{stuck, rolling, stuck}, pollLater},

		"a repair that nothing has retried yet": {[]pollResult{toRepair, stuck, stuck, stuck}, pollLater},
		"one that never works":                  {append([]pollResult{toRepair}, slices.Repeat([]pollResult{stuck}, 30)...), failed},
		"one that moves no machine":             {[]pollResult{toRepair, edited, edited, edited}, failed},
		"one that deletes a machine":            {[]pollResult{toRepair, moved, moved, moved}, pollLater},
		"a new failure after a repair":          {[]pollResult{toRepair, rolling, stuck, stuck, stuck}, failed},
		"a rollback":                            {[]pollResult{healthy, rolledBack}, changeRolledBack},

		"stale health":                       {[]pollResult{rolling, stale(healthy)}, confirmSuccess},
		"stale health that a list bears out": {[]pollResult{stale(healthy), healthy}, succeeded},
		"an autoscaler after stale health":   {[]pollResult{stale(healthy), autoscaled}, pollLater},
		"a new size after stale health":      {[]pollResult{stale(first), stale(first), beside(rolling, health.Healthy)}, pollLater},
		"a stale failure":                    {[]pollResult{stuck, stale(stuck), stale(stuck)}, confirmFailure},
		"one that a list bears out":          {[]pollResult{stuck, stale(stuck), stale(stuck), stuck}, failed},
		"one that is over":                   {[]pollResult{stuck, stale(stuck), stale(stuck), healthy}, confirmSuccess},
	} {
		p, got := &progress{}, pollLater
		for i, r := range c.readings {
			r.pools = slices.Clone(r.pools)
			r.at = time.Unix(int64(20*i), 0)
			got = p.decide(&r)
		}
		assert.Equal(t, c.want, got, name)
	}
}

func TestDelays(t *testing.T) {
	for _, c := range []struct {
		have  health.Health
		stage propagation.Stage
		want  health.Health
	}{
		{health.Healthy, propagation.Arrived, health.Healthy},
		{health.Healthy, propagation.Unseen, health.Progressing},
		{health.Healthy, propagation.Underway, health.Progressing},
		{health.Healthy, propagation.Failed, health.Stuck},
		{health.Stuck, propagation.Unseen, health.Progressing},
		{health.Stuck, propagation.Underway, health.Stuck},
		{health.Suspended, propagation.Unseen, health.Suspended},
		{health.Suspended, propagation.Failed, health.Suspended},
	} {
		got := withHealth("a", c.have, 1).withDelay(propagation.Delay{Stage: c.stage}, strings.TrimSpace)
		assert.Equal(t, c.want, got.Health, "%+v", c)
	}
}

func manyPools() *pollResult {
	r := &pollResult{}
	for i := range 100 {
		r.pools = append(r.pools, withHealth(fmt.Sprint("p", i), health.Progressing, 1))
	}
	return r
}

func TestLinesTellEachChangeOnce(t *testing.T) {
	streams, _, out, _ := genericiooptions.NewTestIOStreams()
	p, r := newPrinter(streams, false), manyPools()
	require.NoError(t, p.show(r))
	r.pools[3].Cause = &pool.Cause{Object: "Machine/m", Text: "one\n::error::two \x1b[2J"}
	require.NoError(t, p.show(r))
	r.pools[3].Cause = &pool.Cause{Object: "Machine/m", Text: "the same, for longer"}
	require.NoError(t, p.show(r))
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	require.Len(t, lines, 2)
	assert.Contains(t, lines[0], "100 pools: Progressing (1 available)")
	assert.Contains(t, lines[1], `NodePool clusters/p3 Progressing (1 available): Machine/m: one\n`)
	assert.NotContains(t, lines[1], "\x1b")
}

func TestAnObstacleGetsOneLineButNoJSONEvent(t *testing.T) {
	for json, want := range map[bool]int{false: 1, true: 0} {
		streams, _, out, _ := genericiooptions.NewTestIOStreams()
		p, r := newPrinter(streams, json), manyPools()
		require.NoError(t, p.show(r))
		out.Reset()

		r.pools[3].Obstacle = &health.Obstacle{Sentence: "a budget blocks the drain of m"}
		require.NoError(t, p.show(r))
		require.NoError(t, p.show(r))
		assert.Equal(t, want, strings.Count(out.String(), "\n"))
		assert.Equal(t, want, strings.Count(out.String(), "NodePool clusters/p3 Progressing: a budget blocks the drain of m"))
	}
}

func TestTheResultListsTheWorstPoolsFirst(t *testing.T) {
	r := &pollResult{pools: []poolStatus{withHealth("a", health.Progressing, 1), withHealth("b", health.Stuck, 1)}}
	r.pools[0].Obstacle = &health.Obstacle{Sentence: "a budget blocks the drain of m"}
	assert.Equal(t, []string{
		"NodePool clusters/b Stuck (1 available)",
		"NodePool clusters/a Progressing (1 available)",
		"  a budget blocks the drain of m",
	}, r.remaining())
}

func TestADelayedEditWithholdsTheProgress(t *testing.T) {
	rolling := withHealth("a", health.Progressing, 1)
	rolling.Live = &pool.Live{TimeLeft: health.Estimate{Left: time.Hour}}
	assert.Zero(t, rolling.withDelay(propagation.Delay{Stage: propagation.Underway}, strings.TrimSpace).Live.TimeLeft)
	assert.Equal(t, time.Hour, rolling.withDelay(propagation.Delay{}, strings.TrimSpace).Live.TimeLeft.Left)

	atRest := withHealth("a", health.Healthy, 1)
	atRest.Live, atRest.Summary = &pool.Live{}, "1 of 1 machine is available and up to date."
	delayed := atRest.withDelay(propagation.Delay{Stage: propagation.Unseen}, strings.TrimSpace)
	assert.True(t, delayed.Live.EditPending)
	assert.Empty(t, delayed.Summary)
}

func TestTheCommandOfAFailureStaysWhole(t *testing.T) {
	for _, columns := range []int{40, 80, 120} {
		window := terminal.Open(t, columns, 24)
		p := newPrinter(genericiooptions.IOStreams{Out: window.Device, ErrOut: window.Device}, false)
		p.clusterFlags = shell.Suffix(live.NewConnection(&genericclioptions.ConfigFlags{KubeConfig: new("/home/ann/Ann's  files, old/config"), Context: new("admin@management")}, nil).Args())
		require.Error(t, p.printFailures([]poolStatus{withHealth("workers", health.Stuck, 1)}))

		const command = `kubectl rollout-pin explain nodepool/workers -n clusters --kubeconfig '/home/ann/Ann'\''s  files, old/config' --context admin@management`
		assert.Regexp(t, `(?m)^ +`+regexp.QuoteMeta(command)+`$`, terminal.Plain(window.Close()))
	}
}

func TestFailureHasALineForEachStep(t *testing.T) {
	const command = "k0s etcd leave --peer-address ADDRESS"
	failure := withHealth("members", health.Stuck, 1)
	failure.Advice = []string{"Do not delete it.", "7. Remove the member:", command, "8. Finish."}

	var out strings.Builder
	p := newPrinter(genericiooptions.IOStreams{Out: &out, ErrOut: &out}, false)
	require.Error(t, p.printFailures([]poolStatus{failure}))

	assert.Contains(t, out.String(), "\n    Do not delete it.\n    7. Remove the member:\n      "+command+"\n    8. Finish.\n")
}
