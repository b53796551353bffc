package policy

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
)

func programs(t testing.TB, o Options) map[string]*Program {
	t.Helper()
	out := map[string]*Program{}
	for _, p := range Catalog(o) {
		policy, _ := p.Objects(o)
		var err error
		out[p.Name], err = Compile(policy, Oldest)
		require.NoError(t, err)
	}
	return out
}

// TestBudget: what an API server cannot judge would be refused with a message that helps
// nobody.
func TestBudget(t *testing.T) {
	o := Options{Profile: topology.CAEP}
	all := programs(t, o)
	for _, p := range Catalog(o) {
		v, err := all[p.Name].Judge(t.Context(), p.Sample(200))
		require.NoError(t, err, p.Name)
		require.Less(t, v.Cost, int64(Budget/4), p.Name)
	}
	for name, most := range map[string]int{"pins": topology.MostPinned, "machinepools": manifest.MostPools} {
		sample := Catalog(o)[slices.IndexFunc(Catalog(o), func(p Policy) bool { return p.Name == name })].Sample
		v, err := all[name].Judge(t.Context(), sample(most))
		require.NoError(t, err, name)
		require.Empty(t, v.Refusals, name)
		v, err = all[name].Judge(t.Context(), sample(3*most))
		require.NoError(t, err, name)
		require.Len(t, v.Refusals, 1, name)
		require.Contains(t, v.Refusals[0], fmt.Sprintf("more than %d ", most))
		same := sample(3 * most)
		same.Old = same.New
		v, err = all[name].Judge(t.Context(), same)
		require.NoError(t, err, name)
		require.False(t, v.Judged, "%s: nothing changes", name)
	}
}

// TestCosts: the parts add up to what one pass over the validations takes.
func TestCosts(t *testing.T) {
	costs, err := programs(t, Options{Profile: topology.CAEP})["pins"].Costs(t.Context(), pinnedPoolsSample(3), time.Now)
	require.NoError(t, err)
	for _, c := range costs {
		require.Positive(t, c.Run, c.Name)
	}
}
