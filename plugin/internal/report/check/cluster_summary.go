package check

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ClusterSummary is the part of the `check` report about one Cluster: the change of its spec.topology, and
// whether each of its pools rolls. Pools can roll without such a change, as through an edited ClusterClass.
type ClusterSummary struct {
	namespace, name, folder string
	// Change is nil for a Cluster without a topology.
	Change *CheckedCluster
	// Rollouts has an entry for each pool, also for those that do not roll.
	Rollouts []rollout.Rollout
	// Proviso qualifies "nothing rolls", as in " as far as is known". It is usually empty.
	Proviso string
	// rollsIfAccepted is true if only a refusal that the user can accept keeps the machines as they are.
	rollsIfAccepted bool
}

// ClusterSummaries groups the changes and verdicts by Cluster, sorted by namespace and name.
func ClusterSummaries(d *Check) []ClusterSummary {
	changes := map[clusterKey]*CheckedCluster{}
	for i := range d.Clusters {
		changes[d.Clusters[i].key()] = &d.Clusters[i]
	}
	pools := splitByCluster(d.Rollouts)

	keys := slices.Concat(slices.Collect(maps.Keys(changes)), slices.Collect(maps.Keys(pools)))
	slices.SortFunc(keys, func(a, b clusterKey) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name), cmp.Compare(a.folder, b.folder))
	})

	var ifAccepted map[clusterKey][]rollout.Rollout
	if d.ifAccepted != nil {
		ifAccepted = splitByCluster(d.ifAccepted.Rollouts)
	}
	proviso := VerdictOf(d).Proviso()
	return lists.Map(slices.Compact(keys), func(key clusterKey) ClusterSummary {
		return ClusterSummary{
			namespace: key.namespace, name: key.name, folder: key.folder,
			Change: changes[key], Rollouts: pools[key], Proviso: proviso, rollsIfAccepted: len(ifAccepted[key]) > 0,
		}
	})
}

// clusterKey identifies a Cluster. The folder is set only if several folders of the repository define a
// Cluster of that name.
type clusterKey struct{ namespace, name, folder string }

func (c CheckedCluster) key() clusterKey {
	return clusterKey{namespace: c.New.Namespace, name: c.New.Name, folder: c.Folder}
}

func clusterOf(r *rollout.Rollout) clusterKey {
	return clusterKey{namespace: r.Namespace, name: r.Cluster, folder: r.Folder}
}

// splitByCluster cuts a list that is sorted by Cluster into subslices, which avoids copying the pools.
func splitByCluster(sorted []rollout.Rollout) map[clusterKey][]rollout.Rollout {
	byCluster := map[clusterKey][]rollout.Rollout{}
	for len(sorted) > 0 {
		cluster := clusterOf(&sorted[0])
		count := 1
		for count < len(sorted) && clusterOf(&sorted[count]) == cluster {
			count++
		}
		byCluster[cluster] = slices.Clip(sorted[:count])
		sorted = sorted[count:]
	}
	return byCluster
}

// PoolsWithAnswer returns the Cluster's pools for which AnswerOf is answer.
func (s ClusterSummary) PoolsWithAnswer(answer rollout.Answer) []rollout.Rollout {
	return filterByAnswer(s.Rollouts, answer)
}

// Title names the Cluster, or the namespace for pools without a Cluster.
func (s ClusterSummary) Title() string {
	kind := "Cluster"
	if len(s.Rollouts) == 1 && s.Rollouts[0].IsCluster() {
		kind = s.Rollouts[0].Kind // It may be a HostedCluster.
	}
	name := kind + " " + s.namespace + "/" + s.name
	if s.name == "" {
		name = "Namespace " + s.namespace
	}
	if s.folder != "" {
		name += " in " + s.folder
	}
	return name
}

// ChangeText describes the change of the Cluster itself. It is empty without a topology.
func (s ClusterSummary) ChangeText() string { return s.changeText("  ") }

func (s ClusterSummary) changeText(separator string) string {
	if s.Change == nil {
		return ""
	}
	kind := string(s.Change.Kind)
	if s.Change.Kind == topology.Unchanged {
		kind = "topology unchanged" // the rest of the Cluster may differ
		if !noneAffected(s.Rollouts...) {
			kind = "topology not edited"
		}
	}
	return kind + separator + s.Change.Headline()
}

// isChanged reports whether the input changes the Cluster itself. Without a topology, that is assumed.
func (s ClusterSummary) isChanged() bool {
	return s.Change == nil || (s.Change.Reported() && s.Change.Kind != topology.Unchanged)
}

func (s ClusterSummary) anyPoolRolls() bool {
	return slices.ContainsFunc(s.Rollouts, rollout.Rollout.Replaces)
}

// WhyNotPlanned says why the Cluster's change has no upgrade plan, or returns "". Pools can roll
// although that change is refused, for example through a changed ClusterClass. s.Change must not be nil.
func (s ClusterSummary) WhyNotPlanned() string {
	if s.Change.isRefusedByAdmission() && s.rollsIfAccepted {
		return "refused, unless the error is mistaken"
	}
	if s.Change.isRefusedByAdmission() && s.anyPoolRolls() {
		return "refused: this change of the Cluster rolls nothing"
	}
	return s.Change.whyNotPlanned()
}

func (s ClusterSummary) isRefused() bool { return s.Change != nil && s.Change.Refused }

// IsNewCluster reports whether the change creates the Cluster.
func (s ClusterSummary) IsNewCluster() bool {
	return s.Change != nil && s.Change.Kind == topology.Create
}

// isUnaffected reports whether there is nothing to say about the Cluster but "nothing rolls".
func (s ClusterSummary) isUnaffected() bool {
	switch {
	case s.rollsIfAccepted, slices.ContainsFunc(s.Rollouts, hasNews):
		return false
	case s.Change == nil:
		return true
	case s.IsNewCluster(), s.WhyNotPlanned() != "", len(s.Change.Steps()) > 0:
		return false
	}
	return !s.isChanged() || (!s.Change.Paused() && len(s.Remarks()) == 0)
}

// hasNews reports whether a pool rolls, may roll, is created or loses machines.
func hasNews(r rollout.Rollout) bool {
	return !noneAffected(r) || r.New || hasGatedScaleDown(r) || r.ScaledDown > 0
}
