package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
)

// unitDigests computes what the approval of a HelmRelease, chart or other unit stores. The approval counts
// only while the stored digests equal these, so it lapses with the next edit.
//
// A unit is looked up by the folder of its management cluster, and by its key, "Kind/namespace/name".
type unitDigests struct {
	change   *pipeline.Change
	byFolder manifest.Memo[string, map[string]approvableUnit]
}

// approvableUnit is a unit of the head, or one that a sync removes from the cluster.
type approvableUnit struct {
	// unit is nil if it is removed.
	unit   *target.Unit
	digest string
}

// find returns the unit with a key, as the management cluster of a folder sees it.
func (d *unitDigests) find(folder, key string) approvableUnit {
	return d.byFolder.Get(folder, func() map[string]approvableUnit { return findApprovable(d.change, folder) })[key]
}

func (d *unitDigests) digestOf(folder, key string) string { return d.find(folder, key).digest }

// findApprovable indexes units by key. Among units with the same key, it prefers that of the given
// folder.
func findApprovable(change *pipeline.Change, folder string) map[string]approvableUnit {
	out := map[string]approvableUnit{}
	for _, u := range change.Units.Head {
		if out[u.Key()].digest == "" || u.Environment == folder {
			out[u.Key()] = approvableUnit{u, u.ApprovalDigest}
		}
	}
	for _, u := range change.Units.Base {
		removedBySync := change.Live && u.IsRemoved()
		if removedBySync && out[u.Key()].digest == "" {
			out[u.Key()] = approvableUnit{digest: gaps.BaseApprovalDigest(u)}
		}
	}
	return out
}
