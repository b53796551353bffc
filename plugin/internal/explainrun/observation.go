package explainrun

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Observation is the state of the selected pools at one time.
type Observation struct {
	Snapshot *model.Snapshot
	// Cluster reads other objects, and watches them from then on.
	Cluster *source.Cluster
	Pools   []Observed
	// FullySelected are the Clusters of which every pool is selected, as by cluster/NAME. A command
	// that waits must also expect the pools that they have yet to create.
	FullySelected []*model.Object
	// PartlySelected are the Clusters whose future pools may or may not be selected, as by a label selector.
	PartlySelected []*model.Object
	// OpenEnded is true if the selection can match pools of a future Cluster, as when nothing is named.
	OpenEnded bool
	// NotFound is the error about names that match nothing, or about an empty selection.
	NotFound error
	// Redact hides the input's secrets in a controller's message.
	Redact func(string) string
	// Note is a warning about the watches. Each is returned only once.
	Note string
	// Stale is true if a watch is backing off, so that some objects may be out of date. It is never
	// true directly after Refresh.
	Stale bool
}

// Observed is a pool with its health.
type Observed struct {
	pool.Status
	Object *model.Object
}

// observation describes the latest listing. Observe adds the pools.
func (t *tracker) observation() *Observation {
	sc := *t.listed
	sc.snapshot = sc.snapshot.With(slices.Collect(maps.Values(t.relatedObjects))...)
	out := &Observation{
		Snapshot:  sc.snapshot,
		Redact:    newRedactor(t.req, sc.snapshot),
		OpenEnded: t.query.isOpenEnded(),
	}
	out.FullySelected, out.PartlySelected = selectedClusters(t.query, sc.snapshot)

	// A named Cluster that exists is found, even if it has no pools yet.
	sc.unmatchedNames = lists.Filter(sc.unmatchedNames, func(n poolname.Ref) bool {
		return !slices.ContainsFunc(out.FullySelected, func(cluster *model.Object) bool { return selectsWholeCluster(n, cluster) })
	})
	out.NotFound = checkNamedPools(t.req, sc, t.namespaceSearch)
	if out.NotFound == nil && len(t.pools)+len(out.FullySelected) == 0 {
		out.NotFound = noPoolsError(sc, t.namespaceSearch)
	}
	return out
}

// selectedClusters returns the Clusters whose future pools are all selected, and those of which only
// some may be, because of a selector or an argument that names only a kind.
func selectedClusters(q query, s *model.Snapshot) (fully, partly []*model.Object) {
	if q.hostedCluster != "" {
		return nil, nil // The query selects only NodePools.
	}

	// Selectors apply to pools, not to Clusters.
	hasSelectors := q.matchesSelectors != nil
	q.matchesSelectors = nil

	for _, cluster := range s.List(model.ClusterKind, "") {
		if pools.Hosted(cluster) || !q.passesFilters(cluster, cluster.Name) {
			continue
		}

		coversCluster := len(q.names) == 0 || slices.ContainsFunc(q.names, func(n poolname.Ref) bool { return selectsWholeCluster(n, cluster) })
		switch {
		case coversCluster && !hasSelectors:
			fully = append(fully, cluster)
		case coversCluster || q.namesWholeKind():
			partly = append(partly, cluster)
		}
	}
	return fully, partly
}

func selectsWholeCluster(n poolname.Ref, cluster *model.Object) bool {
	everything := n.Kind == "" && n.Name == ""
	return (n.Kind == poolname.Cluster || everything) && n.Selects(poolname.Of(cluster, cluster.Name))
}
