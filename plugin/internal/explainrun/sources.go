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

// A repository can define one name several times, once for each management cluster. A snapshot
// has one object of a name, so the pools of each such source are explained in a snapshot of their own.

// judgeSources explains the pools of files, also those whose name another file or unit has too.
func (v *view) judgeSources(s *model.Snapshot) {
	copies := manifestCopies(s)
	if len(copies) == 0 || len(v.Since) > 0 { // a comparison pairs pools by name
		v.judge(s)
		return
	}
	sources := markRivals(s, copies)
	v.holds = func(o *model.Object) bool { return o.Origin.Context == "" }
	v.judge(s)
	for _, source := range sources {
		part := &view{run: v.run, namespace: v.namespace}
		part.holds = func(o *model.Object) bool { return o.Origin.Context == source }
		part.judge(s.With(lists.Map(copies, func(list []*model.Object) *model.Object { return nearest(list, source) })...))
		v.pools = append(v.pools, part.pools...)
		v.clusterPools = append(v.clusterPools, part.clusterPools...)
		v.total += part.total
		v.missing = lists.Filter(v.missing, func(n poolname.Ref) bool {
			return slices.ContainsFunc(part.missing, func(other poolname.Ref) bool { return other.Text == n.Text })
		})
		maps.Copy(v.left, part.left)
	}
	slices.SortStableFunc(v.pools, comparePools)
	slices.SortStableFunc(v.clusterPools, (*pools.Pool).Compare)
}

// sourceOf is the file or rendered folder of an object, or what defines the unit that delivers it.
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
		observed := slices.ContainsFunc(list, func(o *model.Object) bool { return ownership.Stored(o) || conditions.HasStatus(o) })
		if !observed && len(lists.Set(lists.Map(list, sourceOf))) > 1 {
			out = append(out, list)
		}
	}
	return out
}

// markRivals gives the pools and clusters with a shared name, and the other pools of those clusters, their
// source as their context. Every output tells pools of one name apart by that. It returns the sources.
func markRivals(s *model.Snapshot, copies [][]*model.Object) []string {
	rivals := lists.Filter(slices.Concat(copies...), func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) })
	shared := map[model.Reference]bool{}
	for _, o := range rivals {
		shared[o.Reference()] = true
	}
	for gk, clusterKind := range map[model.GroupKind]model.GroupKind{
		nodepool.NodePoolKind: nodepool.HostedClusterKind, pools.MachineDeploymentKind: pools.ClusterKind, pools.MachinePoolKind: pools.ClusterKind,
	} {
		for _, o := range s.List(gk, "") {
			if shared[model.Reference{GroupKind: clusterKind, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}] {
				rivals = append(rivals, o)
			}
		}
	}
	for _, o := range rivals {
		o.Origin.Context = sourceOf(o)
	}
	return lists.Set(lists.Map(rivals, sourceOf))
}

// nearest is the copy of a source, else the first one that shares the most folders with it.
func nearest(copies []*model.Object, source string) *model.Object {
	wanted := strings.Split(source, "/")
	best, most := copies[0], 0
	for _, o := range copies {
		if sourceOf(o) == source {
			return o
		}
		folders := strings.Split(sourceOf(o), "/")
		n := 0
		for n < min(len(folders), len(wanted)) && folders[n] == wanted[n] {
			n++
		}
		if n > most {
			best, most = o, n
		}
	}
	return best
}
