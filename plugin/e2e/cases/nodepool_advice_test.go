package cases

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
)

// The HyperShift operator undoes or ignores some steps that work for other pools.
func TestAdviceAllowsForTheHyperShiftOperator(t *testing.T) {
	const unschedulable = "0/3 nodes are available: 3 Insufficient memory."

	for _, row := range []struct{ name, dump, pool, now, old, edited, want string }{
		{
			name: "no machine has reached the ignition server", dump: "np-startup-timeout-a", pool: "np/metal", now: "2026-12-14T12:00:00Z",
			old:    "ReachedIgnitionEndpoint, status: 'True', lastTransitionTime: '2026-12-14T08:57:00Z', reason: AsExpected",
			edited: "ReachedIgnitionEndpoint, status: 'False', lastTransitionTime: '2026-12-14T11:58:00Z', reason: ignitionNotReached",
			want:   "and also in the MachineHealthCheck itself",
		},
		{
			name: "the provider misses the user data", dump: "first-screen-np-unschedulable", pool: "np/pears", now: "2026-11-04T12:00:00Z",
			old: unschedulable, edited: `Secret "user-data-pears-5e6f7a8b" not found.`,
			want: "do not restore the user-data Secret",
		},
		{
			name: "the provider misses another Secret", dump: "first-screen-np-unschedulable", pool: "np/pears", now: "2026-11-04T12:00:00Z",
			old: unschedulable, edited: `Secret "ssh-key" not found.`,
			want: "create or restore what the message names",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			content, err := os.ReadFile(filepath.Join(casetest.Dir(t, row.dump), "input.yaml"))
			require.NoError(t, err)
			require.Contains(t, string(content), row.old)

			edited := strings.ReplaceAll(string(content), row.old, row.edited)
			assert.Contains(t, string(explainDump(t, []byte(edited), row.pool, "-n", "clusters", "--now", row.now, "-o", "json")), row.want)
		})
	}
}
