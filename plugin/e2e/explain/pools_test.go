package explain

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// statesOf lists "name state" of the pools of a report.
func statesOf(t *testing.T, r program.Result) []string {
	t.Helper()
	var doc struct {
		Pools []struct{ Name, State, Context string }
	}
	require.NoError(t, json.Unmarshal([]byte(r.Stdout), &doc), "%s%s", r.Stdout, r.Stderr)
	var out []string
	for _, p := range doc.Pools {
		out = append(out, p.Name+" "+p.State)
		assert.Equal(t, "east", p.Context)
	}
	return out
}

func TestLiveClusterPools(t *testing.T) {
	s := fixture.ClusterAPIServer(t)
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "-o", "json", "--now", demo.Time)
	require.Zero(t, got.Code, got.Stderr)
	assert.Equal(t, []string{"shop-cp RollingOut", "shop-md-0 RollingOut"}, statesOf(t, got))
	for _, r := range s.Requests() {
		assert.Contains(t, r, "/namespaces/default/", "the namespace of the context")
		assert.NotContains(t, r, "secrets")
	}
	assert.True(t, slices.ContainsFunc(s.Requests(), func(r string) bool { return strings.HasSuffix(r, "/kubeadmconfigs/shop-cp-0") }), "read by reference")

	got = program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "md/shop-md-0", "-o", "json", "--now", demo.Time)
	assert.Equal(t, []string{"shop-md-0 RollingOut"}, statesOf(t, got))
	got = program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "kcp/shop-md-0")
	assert.Equal(t, 2, got.Code)
	assert.Contains(t, got.Stderr, `kubeadmcontrolplane "shop-md-0" not found in namespace default`)
}

// TestLiveClusterPoolsWithoutRights: who may not list Machines learns what that
// leaves open, and a rollout is not said to move on.
func TestLiveClusterPoolsWithoutRights(t *testing.T) {
	s := fixture.ClusterAPIServer(t)
	s.Fail = func(resource, _ string, _ *http.Request) int {
		if resource == "machines" {
			return http.StatusForbidden
		}
		return 0
	}
	got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "explain", "-o", "json", "--now", demo.Time)
	require.Zero(t, got.Code, got.Stderr)
	assert.Equal(t, []string{"shop-cp Undetermined", "shop-md-0 Undetermined"}, statesOf(t, got))
	assert.Contains(t, got.Stdout, "refuses to list machines")
}
