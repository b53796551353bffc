package drain

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// pool is the verdict about a pool, with the objects that say how its Nodes are drained.
type pool struct {
	verdict.Pool
	objects scopeObjects
	// definition is the pool's object, or the Cluster whose topology has it. Unless the pool is
	// deleted, it is the version after the change, whose timeout and labels reach the old Machines.
	definition *model.Object
	// cluster is the Cluster or HostedCluster, and nil if the input lacks it.
	cluster *model.Object
	// clusterPools are all pools of that cluster, also those that lose no machine. Evicted pods may move there.
	clusterPools []*pool
}

// scopeObjects finds the objects of one management cluster, before and after the change.
type scopeObjects struct {
	*pipeline.Scope
	// onlyBefore makes latest ignore the change.
	onlyBefore bool
}

func (s scopeObjects) before(ref model.Reference) *model.Object {
	if s.Base != nil {
		if o, found := s.Base.Get(ref.GroupKind, ref.Namespace, ref.Name); found {
			return o
		}
	}
	if outcome := s.Outcome(ref); outcome != nil && len(outcome.Old) > 0 {
		return outcome.Old[0]
	}
	return nil
}

// latest is the object after the change, or else before it.
func (s scopeObjects) latest(ref model.Reference) *model.Object {
	if o, found := s.Desired.Get(ref.GroupKind, ref.Namespace, ref.Name); found && !s.onlyBefore {
		return o
	}
	return s.before(ref)
}

func (s scopeObjects) listBefore(kind model.GroupKind, namespace string) []*model.Object {
	if s.Base == nil {
		return nil
	}
	return s.Base.List(kind, namespace)
}

func (s scopeObjects) action(ref model.Reference) apply.Action {
	if outcome := s.Outcome(ref); outcome != nil {
		return outcome.Action
	}
	return apply.Unchanged
}

func poolsLosingMachines(in Input) []*pool {
	var pools []*pool
	for _, v := range verdict.Join(slices.Clone(in.Rollouts), in.NodePools) {
		if p := newPool(v, in.Scopes); p != nil {
			pools = append(pools, p)
		}
	}

	for _, group := range groupByCluster(pools) {
		for _, p := range group {
			p.clusterPools = group
		}
	}
	return slices.DeleteFunc(pools, func(p *pool) bool { return !p.losesMachines() })
}

// newPool finds the objects of a verdict's pool, preferring the management cluster in which it changes.
// It returns nil if there are none.
func newPool(v verdict.Pool, scopes []*pipeline.Scope) *pool {
	ref := verdict.DefinitionOf(v.Rollout)
	var p *pool
	for _, scope := range scopes {
		if v.Folder != "" && v.Folder != scope.Folder {
			continue
		}
		definition := scopeObjects{Scope: scope}.latest(ref)
		if definition == nil {
			continue
		}
		if changedHere := scope.IsAffected(ref) && scope.Reports(definition); p == nil || changedHere {
			p = &pool{Pool: v, objects: scopeObjects{Scope: scope}, definition: definition}
		}
	}
	if p == nil {
		return nil
	}

	if old := p.objects.before(ref); old != nil && p.How == rollout.Deleted {
		p.definition = old
	}
	if p.IsNodePool() {
		p.Cluster = p.definition.Find("spec", "clusterName").Text()
		p.Most = poolspec.SizeOf(p.definition).AutoscalerMaximum()
	}
	p.cluster = p.objects.latest(verdict.ClusterOf(p.Rollout))
	return p
}

func (p *pool) losesMachines() bool {
	mayRoll := p.Replaces() || p.Rolls == rollout.Unknown
	switch {
	case !mayRoll && p.ScaledDown == 0:
		return false
	case p.Hosted, p.objects.before(verdict.DefinitionOf(p.Rollout)) == nil: // a hosted control plane, or a new pool
		return false
	case p.How == rollout.Deleted && p.objects.action(verdict.ClusterOf(p.Rollout)) >= apply.MayDelete:
		return false // Cluster API drains no Node of a Cluster that is being deleted
	}
	return p.losesAllMachines() || p.ScaledDown > 0
}

// losesAllMachines reports whether this change rolls or deletes the pool, or may.
func (p *pool) losesAllMachines() bool { return gate.NeedsApproval(*p.Rollout) }

func (p *pool) title() string { return verdict.Title(p.Rollout) }

func (p *pool) isControlPlane() bool { return strings.HasSuffix(p.Kind, "ControlPlane") }

func (p *pool) inTopology() bool { return p.Group == "" && !p.IsNodePool() }

func (p *pool) clusterID() workloadcluster.ID {
	id := workloadcluster.ID{Namespace: p.Namespace, Name: p.Cluster, Hosted: p.IsNodePool()}
	if old := p.objects.before(verdict.ClusterOf(p.Rollout)); old != nil && id.Hosted {
		id.InfraID = old.Find("spec", "infraID").Text()
	}
	return id
}

func groupByCluster(pools []*pool) [][]*pool {
	return lists.GroupBy(pools, func(p *pool) model.Reference { return verdict.ClusterOf(p.Rollout) })
}

// spansManagementClusters reports whether pools with one cluster name belong to several management clusters.
func spansManagementClusters(pools []*pool) bool {
	seen := map[string]bool{}
	for _, p := range pools {
		name := p.Kind + "/" + p.Label()
		if seen[name] || p.Folder != pools[0].Folder {
			return true
		}
		seen[name] = true
	}
	return false
}
