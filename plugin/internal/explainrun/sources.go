package explainrun

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A repository can define one name several times, once for each management cluster. A snapshot holds
// only one object of a name, so each source (a file or rendered folder) then gets its own snapshot.

// explainSources explains the pools of files, including those whose name occurs in several sources.
func (v *view) explainSources(s *model.Snapshot) {
	copies := manifestCopies(s)
	if len(copies) == 0 || len(v.Since) > 0 { // a comparison pairs pools by name
		v.explainSnapshot(s)
		return
	}

	sources := markDuplicates(s, copies)
	// v keeps the pools with unique names, which markDuplicates left unmarked. Each source gets its own
	// view.
	v.inScope = func(o *model.Object) bool { return o.Origin.Context == "" }
	v.explainSnapshot(s)
	for _, source := range sources {
		sourceView := &view{run: v.run, namespace: v.namespace}
		sourceView.inScope = func(o *model.Object) bool { return o.Origin.Context == source }
		sourceView.explainSnapshot(s.With(lists.Map(copies, func(list []*model.Object) *model.Object { return nearestCopy(list, source) })...))
		v.nodePools = append(v.nodePools, sourceView.nodePools...)
		v.clusterAPIPools = append(v.clusterAPIPools, sourceView.clusterAPIPools...)
		v.totalPools += sourceView.totalPools
		v.unmatchedNames = lists.Filter(v.unmatchedNames, func(n poolname.Ref) bool {
			return slices.ContainsFunc(sourceView.unmatchedNames, func(other poolname.Ref) bool { return other.Text == n.Text })
		})
		maps.Copy(v.excluded, sourceView.excluded)
	}

	slices.SortStableFunc(v.nodePools, comparePools)
	slices.SortStableFunc(v.clusterAPIPools, (*pools.Pool).Compare)
}

// sourceOf returns the file or folder of an object, or what defines the HelmRelease or similar that renders it.
func sourceOf(o *model.Object) string {
	source := cmp.Or(o.Origin.By, o.Origin.File)
	if o.Origin.Unit == "" {
		return source
	}
	return source + " (" + path.Base(o.Origin.Unit) + ")"
}

// manifestCopies lists the objects of each name that several sources define. What was read from a
// cluster is left out: its copies are states of one object.
func manifestCopies(s *model.Snapshot) [][]*model.Object {
	var out [][]*model.Object
	for _, list := range s.Copies() {
		fromCluster := slices.ContainsFunc(list, func(o *model.Object) bool { return ownership.IsFromCluster(o) || conditions.HasStatus(o) })
		if !fromCluster && len(lists.SortedUnique(lists.Map(list, sourceOf))) > 1 {
			out = append(out, list)
		}
	}
	return out
}

// markDuplicates sets Origin.Context to the source, for pools and clusters with a duplicate name and
// the other pools of those clusters. Reports tell them apart by that. It returns the sources.
func markDuplicates(s *model.Snapshot, copies [][]*model.Object) []string {
	duplicates := lists.Filter(slices.Concat(copies...), func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) })
	isDuplicate := map[model.Reference]bool{}
	for _, o := range duplicates {
		isDuplicate[o.Reference()] = true
	}
	for gk, clusterKind := range map[model.GroupKind]model.GroupKind{
		nodepool.NodePoolKind: nodepool.HostedClusterKind, pools.MachineDeploymentKind: pools.ClusterKind, pools.MachinePoolKind: pools.ClusterKind,
	} {
		for _, o := range s.List(gk, "") {
			if isDuplicate[model.Reference{GroupKind: clusterKind, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}] {
				duplicates = append(duplicates, o)
			}
		}
	}
	for _, o := range duplicates {
		o.Origin.Context = sourceOf(o)
	}
	return lists.SortedUnique(lists.Map(duplicates, sourceOf))
}

// nearestCopy returns the copy from the source, or else the first whose path shares the most folders with it.
func nearestCopy(copies []*model.Object, source string) *model.Object {
	sourceFolders := strings.Split(source, "/")
	best := copies[0]
	mostShared := 0
	for _, o := range copies {
		if sourceOf(o) == source {
			return o
		}
		folders := strings.Split(sourceOf(o), "/")
		shared := 0
		for shared < min(len(folders), len(sourceFolders)) && folders[shared] == sourceFolders[shared] {
			shared++
		}
		if shared > mostShared {
			best = o
			mostShared = shared
		}
	}
	return best
}
