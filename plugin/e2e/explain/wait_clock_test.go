package explain

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// shiftedDates gives each response the Date of a server whose clock is that far ahead.
type shiftedDates time.Duration

func (d shiftedDates) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := http.DefaultTransport.RoundTrip(request)
	if err == nil {
		response.Header.Set("Date", time.Now().Add(time.Duration(d)).UTC().Format(http.TimeFormat))
	}
	return response, err
}

func TestWaitGivesAProviderItsTimeWhateverTheLocalClockSays(t *testing.T) {
	for name, localLead := range map[string]time.Duration{"ahead": time.Hour, "behind": -time.Hour} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newManagedPool(t, eksPool)
			upgrade(p)
			p.publish()

			local := waittest.NewClock()
			local.Advance(p.clock.Now().Sub(local.Now()) + localLead)
			cluster := &waittest.Cluster{URL: p.server.URL, Transport: shiftedDates(-localLead), Lockstep: true, Clock: local}
			run := waittest.Start(t, plugin.Main, cluster, "wait", "mp/web", "-n", "prod", "--interval", "100ms", "--timeout", "1h")
			require.True(t, run.Running(), "right after the edit:\n%s", run.Output())

			local.Advance(3 * time.Minute)
			require.False(t, run.Running(), "after the provider's time:\n%s", run.Output())
		})
	}
}
