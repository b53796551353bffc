package controllers

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var slowRollouts = flag.Int("slow", 1, "how many clusters are created and rolled by a slow provider")

// testSlowRollouts lets each step of a provider take minutes, so that a rollout takes more
// than any limit of a step. No pool may be Stuck or Degraded on the way.
func (p *plane) testSlowRollouts(t *testing.T) {
	for i := range uint64(*slowRollouts) {
		t.Run(strconv.FormatUint(*seed+i, 10), func(t *testing.T) {
			t.Parallel()
			s := &standIn{world: p.world(t, "shop"), Rand: rand.New(rand.NewPCG(*seed+i, 4))}
			s.manner = []manner{inConditions, silence}[(*seed+i+1)%2]
			c := &slowClock{now: time.Now().UTC().Truncate(time.Second), stamps: map[string]stamp{}}
			text := standInFleet(t)
			s.runSlowly(t, c, text)
			for _, pool := range []string{planePool, deploymentPool, machinePool} {
				text = rewrite(t, text, workOf[pool])
			}
			c.now = c.now.Add(24 * time.Hour)
			s.runSlowly(t, c, text)
		})
	}
}

func (s *standIn) runSlowly(t *testing.T, c *slowClock, text string) {
	t.Helper()
	require.NoError(t, s.apply(t.Context(), complete(decode(t, []byte(text)))))
	var pools []overview
	for busy, steps := true, 0; busy; steps++ {
		require.Less(t, steps, 100, "the controllers do not come to rest")
		for rounds := 0; s.reconcile(t); rounds++ {
			require.Less(t, rounds, 100, "the controllers do not come to rest")
		}
		dump := c.restamp(t, s.dump(t))
		// An instance takes two of these: one to be announced, one to start.
		c.now = c.now.Add(time.Duration(150+s.IntN(130)) * time.Second)
		pools = explainDump(t, dump, c.now).Overview
		for _, pool := range pools {
			if !assert.False(t, pool.failing(), "step %d, at %s: %+v", steps, c.now.Format(time.RFC3339), pool) {
				keepDump(t, dump)
			}
		}
		busy = s.advance(t)
	}
	require.Len(t, pools, 3)
	for _, pool := range pools {
		assert.Equal(t, "Healthy", pool.Health, "%+v", pool)
	}
}

// slowClock dates what controllers write by a time of its own, because they use the real one.
type slowClock struct {
	now time.Time
	// stamps are by object and field.
	stamps map[string]stamp
}

// stamp is a timestamp as it was written, with the status beside it, and its replacement.
type stamp struct{ written, replaced string }

// restamp gives the present time to each timestamp that is new in a dump.
func (c *slowClock) restamp(t *testing.T, dump []byte) []byte {
	var out bytes.Buffer
	for lists := json.NewDecoder(bytes.NewReader(dump)); lists.More(); {
		var list map[string]any
		require.NoError(t, lists.Decode(&list))
		for _, item := range list["items"].([]any) {
			o := item.(map[string]any)
			metadata := o["metadata"].(map[string]any)
			delete(metadata, "managedFields") // as kubectl does
			c.walk(metadata["uid"].(string), o)
		}
		require.NoError(t, json.NewEncoder(&out).Encode(list))
	}
	return out.Bytes()
}

func (c *slowClock) walk(path string, value any) {
	if list, ok := value.([]any); ok {
		for _, item := range list {
			c.walk(path, item)
		}
	}
	fields, _ := value.(map[string]any)
	for key, field := range fields {
		at := fmt.Sprint(path, fields["type"], "/", key)
		text, _ := field.(string)
		if _, err := time.Parse(time.RFC3339, text); err != nil {
			c.walk(at, field)
			continue
		}
		if written := fmt.Sprint(text, fields["status"]); c.stamps[at].written != written {
			c.stamps[at] = stamp{written, c.now.Format(time.RFC3339)}
		}
		fields[key] = c.stamps[at].replaced
	}
}

// keepDump leaves the input of a wrong answer for whoever reads the log.
func keepDump(t *testing.T, dump []byte) {
	t.Helper()
	file, err := os.CreateTemp("", "dump-*.json")
	require.NoError(t, err)
	defer file.Close()
	_, err = file.Write(dump)
	require.NoError(t, err)
	t.Log("the objects are in", file.Name())
}
