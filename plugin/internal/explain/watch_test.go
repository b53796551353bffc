package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

func TestFollowerSaysWhatChanged(t *testing.T) {
	var out bytes.Buffer
	f := &follower{out: &out, last: map[string]pulse{}}
	at := time.Date(2026, 9, 20, 10, 0, 0, 0, time.UTC)
	pools := demoPools(t, 2)
	v := watched(t, pools)
	require.NoError(t, f.take(v.document(), at, v.redactor()))
	require.NoError(t, f.take(v.document(), at, v.redactor()))
	assert.Equal(t, 2, strings.Count(out.String(), "\n"), "nothing changed after the first look")
	out.Reset()
	old := *pools[0]
	old.State, old.EffectiveHash, old.Verdicts = "Steady", "00000001", nil
	v.pools = pools[1:]
	f.last[pools[1].ID()] = pulseOf(&old, v.redactor())
	require.NoError(t, f.take(v.document(), at, v.redactor()))
	assert.Contains(t, out.String(), "payload 00000001 becomes "+cmp.Or(pools[1].EffectiveHash, "not known"))
	assert.Contains(t, out.String(), report.Clean(pools[0].ID())+" is gone")
	assert.Contains(t, f.summary(), "3 polls, 2 changes")
}

// watched is a look at some pools.
func watched(t *testing.T, pools []*nodepool.Pool) *view {
	t.Helper()
	sh := &cli.Shared{Config: genericclioptions.NewConfigFlags(true)}
	o := &Options{InputOptions: cli.InputOptions{Shared: sh}, OutputOptions: cli.OutputOptions{Shared: sh, Command: "explain"}}
	return &view{Options: o, snapshot: pools[0].Snapshot, pools: pools}
}

// TestFollowerIsCalm: of very many pools it tells what they have in common, and once.
func TestFollowerIsCalm(t *testing.T) {
	var out bytes.Buffer
	f := &follower{out: &out, limit: 2, last: map[string]pulse{}}
	at := time.Date(2026, 9, 20, 10, 0, 0, 0, time.UTC)
	v := watched(t, demoPools(t, 5000))
	require.NoError(t, f.take(v.document(), at, v.redactor()))
	lines := strings.Count(out.String(), "\n")
	assert.Less(t, lines, 30, out.String())
	assert.Regexp(t, `(?m)^2026-09-20T10:00:00Z \d+ pools: Healthy, Steady \(\S+, \S+, and [\d,]+ more\)$`, out.String())

	out.Reset()
	for i := range v.pools[:400] {
		moved := *v.pools[i]
		moved.State, moved.EffectiveHash, moved.Rollout.BlockedBy = "NewRollout", fmt.Sprint(i), nil
		v.pools[i] = &moved
	}
	require.NoError(t, f.take(v.document(), at, v.redactor()))
	assert.Less(t, strings.Count(out.String(), "\n"), lines)
	assert.Contains(t, out.String(), "pools: Steady becomes NewRollout (")
}

// demoPools repeats the pools of the sample, each with a name of its own.
func demoPools(t *testing.T, n int) []*nodepool.Pool {
	t.Helper()
	sample, err := Demo(t.Context())
	require.NoError(t, err)
	pools := make([]*nodepool.Pool, n)
	for i := range pools {
		pool := *sample.Pools[i%len(sample.Pools)]
		pool.Name = fmt.Sprintf("%s-%05d", pool.Name, i)
		pools[i] = &pool
	}
	return pools
}
