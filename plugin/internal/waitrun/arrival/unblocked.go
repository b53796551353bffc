package arrival

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// `check` assumes that the previous revision is applied and rolled out. If it was refused, or its rollout
// hangs, an edit that rolls nothing can start or unblock a rollout:
//
//	Monday   A pool refers to a new machine template, which was not committed.
//	Tuesday  The awaited change adds only that template. The verdict is that the pool does not roll.
//
// The user expects wait to follow the rollout that now goes on. This file finds those pools.

// nonRollingPool is a pool that, by its verdict, the change does not roll.
type nonRollingPool struct {
	pool    *Pool
	verdict *rollout.Rollout
	// scope has the objects of the pool's management cluster.
	scope *pipeline.Scope
	// inputs are the pool's own object and those that its machines depend on, such as templates.
	inputs []model.Reference
}

// addUnblockedPools adds the non-rolling pools whose rollout the change may start or unblock.
func (p *planner) addUnblockedPools() error {
	awaitedForAnotherPool := lists.Set(p.Plan.edits())
	changedByCluster := map[*pipeline.Scope]prerequisites{}
	for _, mgmt := range p.change.Scopes {
		changedByCluster[mgmt] = changedPrerequisites(mgmt)
	}

	for _, candidate := range p.nonRolling {
		edited := slices.ContainsFunc(candidate.pool.edits, func(e *edit) bool { return e.mayUnblock(candidate.pool, awaitedForAnotherPool[e]) })
		changed := changedByCluster[candidate.scope]
		getsPrerequisite := candidate.readsAnyOf(changed.secretsAndConfigMaps) || candidate.claimsFromAnyOf(changed.hostsAndIPPools)
		if !edited && !getsPrerequisite {
			continue
		}

		candidate.pool.Effect = Unblocked
		if err := p.addPool(candidate.verdict, candidate.pool, candidate.scope); err != nil {
			return err
		}
	}
	return nil
}

// mayUnblock reports whether the edit of an object that a pool depends on can matter to that pool. If the object
// is shared, as a ClusterClass is, and its edit rolls or scales another pool, it is assumed to be meant for that one.
func (e *edit) mayUnblock(pool *Pool, awaitedForAnotherPool bool) bool {
	isControlPlaneOfWorkers := kinds.RoleOf(e.ref.GroupKind) == kinds.ControlPlane && e.ref != pool.Definition
	shared := pool.inTopology() || isControlPlaneOfWorkers // the pools of a topology share their Cluster and class
	meantForOthers := shared && awaitedForAnotherPool
	if e.created {
		return !meantForOthers
	}

	for _, f := range e.fields {
		entryPath, _ := f.splitAtTopologyEntry()
		concernsAllPools := entryPath == nil // the field is outside of any one pool's entry in a topology
		switch {
		case f.isInformational():
			continue
		case !concernsAllPools && pool.inTopology() && pool.hasEntryAt(entryPath):
			return true
		case concernsAllPools && !meantForOthers:
			return true
		}
	}
	return false
}

// isInformational is true for a description, and for a label or annotation that no controller of machines acts on.
func (f field) isInformational() bool {
	keys := f.path.Keys()
	if len(keys) < 3 {
		return false
	}

	// For spec.template.metadata.labels.team, this is metadata.labels.
	enclosingMap := strings.Join(keys[len(keys)-3:len(keys)-1], ".")
	switch enclosingMap {
	case "metadata.labels", "metadata.annotations":
		domain, _, _ := strings.Cut(f.name(), "/")
		isForNodes := strings.HasSuffix("."+domain, ".node."+wellknown.ClusterAPIGroup) // it is only copied to the Nodes
		return isForNodes || !kinds.IsMachineAPIGroup(domain)
	case "spec.labels", "spec.nodeLabels", "spec.kubernetesLabels": // of the nodes of a managed pool
		return true
	}
	return f.name() == "description"
}

// prerequisites are what new machines need besides their templates. Their arrival is not followed,
// since the RBAC roles of `wait` can read few of them.
type prerequisites struct {
	secretsAndConfigMaps map[model.Reference]bool
	hostsAndIPPools      []model.Reference
}

func changedPrerequisites(mgmt *pipeline.Scope) prerequisites {
	changed := prerequisites{secretsAndConfigMaps: map[model.Reference]bool{}}
	for _, o := range mgmt.Outcomes() {
		switch {
		case len(o.Desired) == 0, !o.Changes(): // removed or unchanged
		case slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind):
			// A SealedSecret or ExternalSecret counts as the Secret that is made from it.
			changed.secretsAndConfigMaps[kinds.SecretOf(o.Desired[0])] = true
		case isHostOrIPPool(o.GroupKind):
			changed.hostsAndIPPools = append(changed.hostsAndIPPools, o.Reference)
		}
	}
	return changed
}

// isHostOrIPPool reports whether new machines may wait for an object of this kind: a bare-metal host, or a pool of addresses.
func isHostOrIPPool(gk model.GroupKind) bool {
	if capacity.IsCountedKind(gk) {
		return true
	}
	return kinds.IsHost(gk) || strings.HasSuffix(gk.Kind, "IPPool")
}

// readsAnyOf reports whether the pool's new machines need one of the Secrets or ConfigMaps.
func (n nonRollingPool) readsAnyOf(secretsAndConfigMaps map[model.Reference]bool) bool {
	if len(secretsAndConfigMaps) == 0 {
		return false
	}

	for _, input := range n.inputs {
		if input.GroupKind == manifest.Secret && secretsAndConfigMaps[input] {
			return true
		}
		o, found := n.scope.Desired.Get(input.GroupKind, input.Namespace, input.Name)
		if !found {
			continue
		}
		// A template may refer to one, as in files[].contentFrom. Holder is the object that it names.
		isChanged := func(ref provider.ContentReference) bool { return secretsAndConfigMaps[ref.Holder(o.Namespace)] }
		if slices.ContainsFunc(provider.ContentReferencesOf(o), isChanged) {
			return true
		}
	}
	return false
}

// claimsFromAnyOf reports whether the pool's machines may claim one of the hosts, or an address of one
// of the IP pools.
func (n nonRollingPool) claimsFromAnyOf(hostsAndIPPools []model.Reference) bool {
	inReach := func(ref model.Reference) bool {
		return ref.Namespace == "" || ref.Namespace == n.pool.Definition.Namespace
	}
	makesClaims := func(ref model.Reference) bool {
		_, claimsHostsOrAddresses := provider.ClaimsOf(ref.Kind)
		return claimsHostsOrAddresses
	}
	return slices.ContainsFunc(hostsAndIPPools, inReach) && slices.ContainsFunc(n.inputs, makesClaims)
}
