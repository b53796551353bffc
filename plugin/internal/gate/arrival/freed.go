package arrival

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A verdict assumes that the base is applied and rolled out. If it was refused, or its rollout
// hangs, an edit that rolls nothing can start or free one. This file finds the pools of such edits.

// unrolled is a pool that the verdict leaves alone.
type unrolled struct {
	pool    *Pool
	verdict *rollout.Rollout
	scope   *pipeline.Scope
	inputs  []model.Reference
}

// addFreed selects the unrolled pools whose rollout the change may start or free.
func (p *planner) addFreed() error {
	followed := map[*edit]bool{}
	for _, e := range p.Plan.edits() {
		followed[e] = true
	}
	written := map[*pipeline.Scope]supplies{}
	for _, s := range p.change.Scopes {
		written[s] = writtenSupplies(s)
	}

	for _, u := range p.unrolled {
		edited := slices.ContainsFunc(u.pool.edits, func(e *edit) bool { return e.mayFree(u.pool, followed[e]) })
		supplied := u.reads(written[u.scope].content) || u.takesFrom(written[u.scope].stock)
		if !edited && !supplied {
			continue
		}

		u.pool.Fate = Freed
		if err := p.admit(u.verdict, u.pool, u.scope); err != nil {
			return err
		}
	}
	return nil
}

// mayBeFreed is also true for a pool that may roll only because it gets an input that it lacked.
func (p *Pool) mayBeFreed() bool {
	isEdited := func(e *edit) bool { return !e.created }
	return p.Fate == Freed || p.Fate == Changed && !slices.ContainsFunc(p.edits, isEdited)
}

// mayFree reports whether an edit of one of a pool's inputs can matter to it. Followed is true if
// the edit is an input of a pool that rolls or scales. An edit of what many pools share, as a
// ClusterClass or a control plane, is then taken to be meant for that one.
func (e *edit) mayFree(pool *Pool, followed bool) bool {
	shared := pool.inTopology() || kinds.RoleOf(e.ref.GroupKind) == kinds.ControlPlane && e.ref != pool.Definition
	meantForOthers := shared && followed
	if e.created {
		return !meantForOthers
	}

	for _, f := range e.fields {
		holder, _ := f.holder()
		switch {
		case f.isDescriptive():
		case holder != nil && pool.inTopology() && pool.isAt(holder):
			return true
		case holder == nil && !meantForOthers:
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
		isForNodes := strings.HasSuffix("."+domain, ".node."+kinds.ClusterAPI)
		return isForNodes || !kinds.InAPI(domain)
	case "spec.labels", "spec.nodeLabels", "spec.kubernetesLabels": // of the nodes of a managed pool
		return true
	}
	return f.name() == "description"
}

// supplies are what new machines need besides their templates. Their arrival is not followed,
// since the roles of wait can read few of them.
type supplies struct {
	// content are Secrets and ConfigMaps.
	content map[model.Reference]bool
	// stock are hosts and IP pools.
	stock []model.Reference
}

// writtenSupplies lists those that the change adds or edits.
func writtenSupplies(s *pipeline.Scope) supplies {
	written := supplies{content: map[model.Reference]bool{}}
	for _, o := range s.Outcomes() {
		switch {
		case len(o.Desired) == 0, !o.Changes():
		case slices.Contains(kinds.DataHolders, o.GroupKind):
			written.content[kinds.SecretOf(o.Desired[0])] = true
		case isStock(o.GroupKind):
			written.stock = append(written.stock, o.Reference)
		}
	}
	return written
}

// isStock is also true for the hosts and IP pools that no rule counts: they can free a rollout too.
func isStock(gk model.GroupKind) bool {
	if capacity.Counts(gk) {
		return true
	}
	return kinds.IsHost(gk) || strings.HasSuffix(gk.Kind, "IPPool")
}

// reads reports whether the pool's new machines need one of some Secrets or ConfigMaps.
func (u unrolled) reads(content map[model.Reference]bool) bool {
	if len(content) == 0 {
		return false
	}

	for _, input := range u.inputs {
		if input.GroupKind == manifest.Secret && content[input] {
			return true
		}
		o, found := u.scope.Desired.Get(input.GroupKind, input.Namespace, input.Name)
		if !found {
			continue
		}
		isWritten := func(ref provider.ContentReference) bool { return content[ref.Holder(o.Namespace)] }
		if slices.ContainsFunc(provider.ContentReferencesOf(o), isWritten) {
			return true
		}
	}
	return false
}

// takesFrom reports whether the pool's machines may take one of some hosts, or addresses of some IP pools.
func (u unrolled) takesFrom(stock []model.Reference) bool {
	inReach := func(ref model.Reference) bool {
		return ref.Namespace == "" || ref.Namespace == u.pool.Definition.Namespace
	}
	makesClaims := func(ref model.Reference) bool {
		_, described := provider.ClaimsOf(ref.Kind)
		return described
	}
	return slices.ContainsFunc(stock, inReach) && slices.ContainsFunc(u.inputs, makesClaims)
}
