package explainrun

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// demoTracker has evaluated the sample fleet.
func demoTracker(t *testing.T) *tracker {
	t.Helper()
	now, err := time.Parse(time.RFC3339, demo.Time)
	require.NoError(t, err)
	req := (&Request{Demo: true, Now: now}).withDefaults()

	explained, err := readAndExplain(t.Context(), req, newQuery(req), nil)
	require.NoError(t, err)
	tr := &tracker{req: req, query: newQuery(req), listed: &explained.scope}
	tr.pools = tr.judged(explained.scope.snapshot)
	return tr
}

// judged evaluates without a cluster.
func (t *tracker) judged(s *model.Snapshot) []trackedPool {
	explained := explainPools(t.req, selectPools(t.req, t.query, s))
	return lists.Map(explained.records(), func(r poolRecord) trackedPool { return t.track(r, func(text string) string { return text }, nil) })
}

// after gives the records after one object came or went, and how many were evaluated.
func (t *tracker) after(before []trackedPool, now *model.Snapshot, o *model.Object) (records []trackedPool, evaluated int) {
	t.listed, t.pools = &scope{snapshot: now}, before
	stale := t.staleClusters([]source.Change{{Reference: o.Reference(), Object: o}})
	if stale.allStale {
		records = t.judged(now)
		return records, len(records)
	}
	fresh := t.judged(now.Without(stale.canOmit))
	records = append(lists.Filter(before, func(p trackedPool) bool { return stale.isFresh(p.Object) }), fresh...)
	slices.SortFunc(records, inReportOrder)
	return records, len(fresh)
}

func TestEvaluatingTheChangedClusterIsLikeEvaluatingAll(t *testing.T) {
	tr := demoTracker(t)
	whole, wholeRecords := tr.listed.snapshot, tr.pools
	partial := 0
	for _, o := range whole.All() {
		less := whole.Without(func(other *model.Object) bool { return other == o })
		if !sameKinds(whole, less) {
			continue
		}
		lessRecords := tr.judged(less)
		got, evaluated := tr.after(wholeRecords, less, o)
		require.Equal(t, lessRecords, got, "without %v", o.Reference())
		got, _ = tr.after(lessRecords, whole, o)
		require.Equal(t, wholeRecords, got, "with %v", o.Reference())
		if evaluated < len(wholeRecords)/2 {
			partial++
		}
	}
	assert.Greater(t, partial, whole.Objects()/2, "most changes concern a part of the fleet")
}

func TestBatchesAreLikeTheWhole(t *testing.T) {
	tr := demoTracker(t)
	got := lists.FlatMap(divide(tr.listed.snapshot, 3), tr.judged)
	slices.SortFunc(got, inReportOrder)
	assert.Equal(t, tr.pools, got)
}

func TestWhatMakesAClusterStale(t *testing.T) {
	tr := demoTracker(t)
	for i := range tr.pools {
		tr.pools[i].Health, tr.pools[i].Due = health.Healthy, time.Time{}
	}
	first := &tr.pools[0]
	own := map[clusterKey]bool{{namespace: live.ControlPlaneNamespace(first.Object)}: true}
	change := func(kind model.GroupKind, namespace string) []source.Change {
		o := &model.Object{APIVersion: "v1", Kind: kind.Kind, Namespace: namespace, Name: "x"}
		return []source.Change{{Reference: o.Reference(), Object: o}}
	}
	event := change(model.GroupKind{Kind: "Event"}, live.ControlPlaneNamespace(first.Object))

	assert.Empty(t, tr.staleClusters(nil).staleKeys)
	assert.True(t, tr.staleClusters([]source.Change{{}}).allStale)
	foreign := tr.staleClusters(change(nodepool.SecretKind, "kube-system"))
	assert.False(t, foreign.allStale)
	assert.Empty(t, foreign.staleKeys)
	assert.Equal(t, own, tr.staleClusters(change(nodepool.SecretKind, live.ControlPlaneNamespace(first.Object))).staleKeys)
	assert.Empty(t, tr.staleClusters(event).staleKeys, "Events are not read for Healthy pools")
	first.Health = health.Stuck
	assert.Equal(t, own, tr.staleClusters(event).staleKeys)
	last := tr.pools[len(tr.pools)-1]
	require.NotEqual(t, first.Namespace, last.Namespace)
	assert.Subset(t, tr.staleClusters(change(model.GroupKind{Kind: "ClusterClass"}, last.Namespace)).staleKeys, own)
	assert.NotSubset(t, tr.staleClusters(change(model.GroupKind{Kind: "Event"}, last.Namespace)).staleKeys, own)
	assert.True(t, tr.staleClusters([]source.Change{{Reference: model.Reference{GroupKind: model.DeploymentKind, Namespace: last.Namespace}}}).allStale)
	first.Health, first.Due = health.Healthy, tr.req.Now
	assert.Equal(t, own, tr.staleClusters(nil).staleKeys)
}

func TestAWatchMatchesAndNamesTheCandidates(t *testing.T) {
	tr := demoTracker(t)
	tr.req.Parameters.Assume = nil

	matching := func(states ...string) map[string]string {
		tr.req.Filter.States = states
		texts := map[string]string{}
		for _, p := range tr.judged(tr.listed.snapshot) {
			if p.shown {
				texts[p.Name] = p.Rollout.SecretState
			}
		}
		return texts
	}

	assert.NotContains(t, matching("NewRollout"), "batch")
	assert.Equal(t, "NewRollout* (may also be ContinuedRollout, with the same Secrets)", matching("NewRollout", "ContinuedRollout")["batch"])
	assert.Equal(t, "unknown", matching("Undetermined")["mystery"])
}
