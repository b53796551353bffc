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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// explainFiles selects and explains the pools of files. A repository can define one name in several
// sources (files or rendered folders), once for each management cluster:
//
//	east/pool.yaml      NodePool clusters/workers
//	east/cluster.yaml   HostedCluster clusters/prod
//	west/pool.yaml      NodePool clusters/workers
//	west/cluster.yaml   HostedCluster clusters/prod
//
// A lookup in a snapshot finds only one object of a name. So the pools of each source are explained in a
// snapshot of their own, with the nearest copy of every repeated name: east's pool with east's cluster.
func explainFiles(req *Request, q query, s *model.Snapshot) explanation {
	copies := manifestCopies(s)

	// A comparison with --since pairs pools by name, so it can use only one pool of each name.
	if len(copies) == 0 || len(req.Since) > 0 {
		return explainPools(req, selectPools(req, q, s))
	}

	// The pools with unique names come first. markDuplicates leaves their source empty.
	sources := markDuplicates(s, copies)
	all := explainSource(req, q, s, "")

	for _, name := range sources {
		nearest := lists.Map(copies, func(sameName []*model.Object) *model.Object { return nearestCopy(sameName, name) })
		ofSource := explainSource(req, q, s.With(nearest...), name)

		all.nodePools = append(all.nodePools, ofSource.nodePools...)
		all.clusterAPIPools = append(all.clusterAPIPools, ofSource.clusterAPIPools...)
		all.scope.totalPools += ofSource.scope.totalPools
		all.scope.unmatchedNames = namesInBoth(all.scope.unmatchedNames, ofSource.scope.unmatchedNames)
		maps.Copy(all.scope.excluded, ofSource.scope.excluded)
	}

	slices.SortStableFunc(all.nodePools, comparePools)
	slices.SortStableFunc(all.clusterAPIPools, (*pools.Pool).Compare)
	return all
}

// explainSource explains the pools that markDuplicates has assigned to one source.
func explainSource(req *Request, q query, s *model.Snapshot, sourceName string) explanation {
	q.isCandidate = func(o *model.Object) bool { return o.Origin.Context == sourceName }
	return explainPools(req, selectPools(req, q, s))
}

// namesInBoth compares names by their text, because each source may resolve a name differently.
func namesInBoth(names, others []poolname.Ref) []poolname.Ref {
	return lists.Filter(names, func(n poolname.Ref) bool {
		return slices.ContainsFunc(others, func(other poolname.Ref) bool { return other.Text == n.Text })
	})
}

// sourceOf returns the file or folder that defines an object. For a rendered object, it returns the
// place that defines its HelmRelease, Application or Kustomization, with that name in parentheses.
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
		if !slices.ContainsFunc(list, isFromAPIServer) && len(lists.SortedUnique(lists.Map(list, sourceOf))) > 1 {
			out = append(out, list)
		}
	}
	return out
}

// identitiesOf lists the manifests whose name occurs in several sources, so that each gets its own suppressions.
func identitiesOf(s *model.Snapshot) []identity.Object {
	copies := slices.Concat(manifestCopies(s)...)
	slices.SortStableFunc(copies, func(a, b *model.Object) int { return a.Ref().Compare(b.Ref()) })
	return lists.Map(copies, func(o *model.Object) identity.Object {
		return identity.Object{Cluster: identity.Cluster{Path: sourceOf(o)}, New: o, Reported: true}
	})
}

// assignFindings records which copy of a repeated name each finding is about, as identitiesOf names it. That
// is the copy nearest to the finding's pool or, for the findings about no pool, the one in the finding's file.
func assignFindings(explained explanation, aboutNoPool []model.Finding) {
	copiesOf := map[model.Reference][]*model.Object{}
	for _, copies := range manifestCopies(explained.scope.snapshot) {
		copiesOf[copies[0].Reference()] = copies
	}
	if len(copiesOf) == 0 {
		return
	}

	assign := func(f *model.Finding, source string) {
		if f.Object == nil {
			return
		}
		if copies := copiesOf[f.Object.Reference()]; len(copies) > 0 {
			f.ManagementCluster = identity.Cluster{Path: sourceOf(nearestCopy(copies, source))}.Name()
		}
	}
	for _, pool := range explained.records() {
		for i := range pool.result.Findings {
			assign(&pool.result.Findings[i], sourceOf(pool.Object))
		}
	}
	for i := range aboutNoPool {
		assign(&aboutNoPool[i], aboutNoPool[i].File)
	}
}

// clusterKindByPoolKind has the kind that a pool's spec.clusterName refers to.
var clusterKindByPoolKind = map[model.GroupKind]model.GroupKind{
	model.NodePoolKind:          nodepool.HostedClusterKind,
	model.MachineDeploymentKind: model.ClusterKind,
	model.MachinePoolKind:       model.ClusterKind,
}

// markDuplicates labels pools and clusters with their source, if their name or that of their cluster is
// repeated. It uses Origin.Context, which is empty for files, so that reports tell them apart as they do
// the pools of different kubeconfig contexts. It returns the sources.
func markDuplicates(s *model.Snapshot, copies [][]*model.Object) []string {
	duplicates := lists.Filter(slices.Concat(copies...), func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) })
	isDuplicate := map[model.Reference]bool{}
	for _, o := range duplicates {
		isDuplicate[o.Reference()] = true
	}

	for poolKind, clusterKind := range clusterKindByPoolKind {
		for _, o := range s.List(poolKind, "") {
			cluster := model.Reference{GroupKind: clusterKind, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}
			if isDuplicate[cluster] {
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
