package drains

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

var (
	firstSeed = flag.Int("seed", 5001, "the first seed")
	rollouts  = flag.Int("rollouts", 12, "the number of random rollouts")
)

type forecast string

const (
	blocked    forecast = "rollout/drain-blocked"
	atRisk     forecast = "rollout/drain-at-risk"
	noObstacle forecast = "no obstacle"
)

// score counts the rollouts by their outcome and forecast.
type score map[outcome]map[forecast]int

func (s score) total(o outcome) int { return s[o][blocked] + s[o][atRisk] + s[o][noObstacle] }

// judge allows a few seeds their share of bad luck.
func (s score) judge(t *testing.T) {
	t.Logf("forecasts by outcome: %v", s)
	assert.LessOrEqual(t, s[hung][noObstacle], max(1, s.total(hung)/20), "hangs without a finding")
	assert.LessOrEqual(t, s[finished][atRisk], max(3, s.total(finished)/10), "warnings for drains that finished")
}

func TestIntegrationForecastAgreesWithRollouts(t *testing.T) {
	api := startPlane(t)

	var lock sync.Mutex
	counts := score{hung: {}, finished: {}}
	t.Cleanup(func() { counts.judge(t) })

	for seed := *firstSeed; seed < *firstSeed+*rollouts; seed++ {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			t.Parallel()
			c := startCluster(t, api, seed)
			defer c.stop()
			said := c.forecast()
			happened := c.roll()

			t.Logf("%s %s after %s: %+v", c.name, happened, said, c.scenario)
			if happened == finished {
				assert.NotEqual(t, blocked, said)
			}

			lock.Lock()
			defer lock.Unlock()
			counts[happened][said]++
		})
	}
}

// forecast is the gravest finding of check for the change.
func (c *cluster) forecast() forecast {
	result := program.Run(c.t, "check", "-o", "json",
		"--base", c.write("before.yaml", poolManifests(c.name, c.before)),
		"-f", c.write("after.yaml", poolManifests(c.name, c.after)),
		"--workload", c.name+"="+c.write("workload.yaml", string(c.dump())),
		// By then a terminating pod is overdue.
		"--now", time.Now().Add(time.Hour).Format(time.RFC3339))

	var report struct {
		Findings []struct{ Rule, Message string }
	}
	require.NoError(c.t, json.Unmarshal([]byte(result.Stdout), &report), result.Stderr)

	said := noObstacle
	for _, finding := range report.Findings {
		c.t.Logf("%s %s: %s", c.name, finding.Rule, finding.Message)
		if forecast(finding.Rule) == blocked {
			return blocked
		}
		if forecast(finding.Rule) == atRisk {
			said = atRisk
		}
	}
	return said
}

func (c *cluster) write(name, content string) string {
	file := filepath.Join(c.t.TempDir(), name)
	require.NoError(c.t, os.WriteFile(file, []byte(content), 0o600))
	return file
}
