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
)

// A verdict assumes that the base is applied and rolled out. If the base was refused, or its rollout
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
	scope   *pipeline.Scope
	inputs  []model.Reference
}

// addUnblockedPools adds the non-rolling pools whose rollout the change may start or unblock.
func (p *planner) addUnblockedPools() error {
	inPlan := map[*edit]bool{}
	for _, e := range p.Plan.edits() {
		inPlan[e] = true
	}
	changedByScope := map[*pipeline.Scope]prerequisites{}
	for _, s := range p.change.Scopes {
		changedByScope[s] = changedPrerequisites(s)
	}

	for _, candidate := range p.nonRolling {
		edited := slices.ContainsFunc(candidate.pool.edits, func(e *edit) bool { return e.mayUnblock(candidate.pool, inPlan[e]) })
		getsPrerequisite := candidate.readsAnyOf(changedByScope[candidate.scope].secretsAndConfigMaps) || candidate.claimsFromAnyOf(changedByScope[candidate.scope].hostsAndIPPools)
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

// isOnlyUnblocked reports whether the change can only unblock an earlier rollout of the pool. That
// includes a pool whose only edits create objects, such as a template that it lacked.
func (p *Pool) isOnlyUnblocked() bool {
	isEdited := func(e *edit) bool { return !e.created }
	return p.Effect == Unblocked || p.Effect == Changed && !slices.ContainsFunc(p.edits, isEdited)
}

// mayUnblock reports whether an edit of one of a pool's inputs can matter to it. inPlan is true if the
// edit already belongs to a pool that rolls or scales. An edit of a shared object, such as a
// ClusterClass or a control plane, is then assumed to be meant for that other pool.
func (e *edit) mayUnblock(pool *Pool, inPlan bool) bool {
	shared := pool.inTopology() || kinds.RoleOf(e.ref.GroupKind) == kinds.ControlPlane && e.ref != pool.Definition
	meantForOthers := shared && inPlan
	if e.created {
		return !meantForOthers
	}

	for _, f := range e.fields {
		entryPath, _ := f.splitAtTopologyEntry()
		switch {
		case f.isDescriptive(): // it cannot matter
		case entryPath != nil && pool.inTopology() && pool.hasEntryAt(entryPath):
			return true
		case entryPath == nil && !meantForOthers:
			return true
		}
	}
	return false
}

// isDescriptive is true for a description, and for a label or annotation that no controller of machines acts on.
func (f field) isDescriptive() bool {
	keys := f.path.Keys()
	if len(keys) < 3 {
		return false
	}

	switch strings.Join(keys[len(keys)-3:len(keys)-1], ".") {
	case "metadata.labels", "metadata.annotations":
		domain, _, _ := strings.Cut(f.name(), "/")
		isForNodes := strings.HasSuffix("."+domain, ".node."+wellknown.ClusterAPIGroup)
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

func changedPrerequisites(s *pipeline.Scope) prerequisites {
	written := prerequisites{secretsAndConfigMaps: map[model.Reference]bool{}}
	for _, o := range s.Outcomes() {
		switch {
		case len(o.Desired) == 0, !o.Changes():
		case slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind):
			written.secretsAndConfigMaps[kinds.SecretOf(o.Desired[0])] = true
		case isHostOrIPPool(o.GroupKind):
			written.hostsAndIPPools = append(written.hostsAndIPPools, o.Reference)
		}
	}
	return written
}

// isHostOrIPPool also accepts the kinds that no capacity rule counts, as they can unblock a rollout too.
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
		isWritten := func(ref provider.ContentReference) bool { return secretsAndConfigMaps[ref.Holder(o.Namespace)] }
		if slices.ContainsFunc(provider.ContentReferencesOf(o), isWritten) {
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
		_, described := provider.ClaimsOf(ref.Kind)
		return described
	}
	return slices.ContainsFunc(hostsAndIPPools, inReach) && slices.ContainsFunc(n.inputs, makesClaims)
}
