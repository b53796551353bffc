package stock

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// addressStock has the IP pools that machines refer to.
type addressStock struct {
	change *compare.Change
	// pools has nil for those that the change does not show, or whose size cannot be told.
	pools map[model.Reference]*ipPool
}

// ipPool is one range of addresses.
type ipPool struct {
	name, what string
	definition *model.Object
	size       int
	// wanted is what the machines of all pools take, and used what the status of the IP pool says.
	wanted, used int
}

func newAddressStock(change *compare.Change) *addressStock {
	return &addressStock{change: change, pools: map[model.Reference]*ipPool{}}
}

func (s *addressStock) add(p compare.Pool) {
	for _, pool := range s.claimsOf(p, p.After(), s.change.After) {
		pool.wanted += Size(p)
	}
}

func (s *addressStock) usedBy(p compare.Pool) []Use {
	claims := s.claimsOf(p, p.After(), s.change.After)
	if len(claims) == 0 {
		return nil
	}

	oldClaims := s.claimsOf(p, oldSpec(p), s.change.Before)

	var out []Use
	for _, pool := range lists.Distinct(claims) {
		use := Use{Name: pool.name, What: pool.what, Definition: pool.definition, Total: pool.size}
		use.Each = occurrences(claims, pool)
		use.HeldByOld = occurrences(oldClaims, pool)
		use.ByOthers = max(0, pool.wanted-Size(p)*use.Each, pool.used-oldSize(p)*use.HeldByOld)
		out = append(out, use)
	}
	return out
}

func occurrences(claims []*ipPool, pool *ipPool) int {
	return len(lists.Filter(claims, func(other *ipPool) bool { return other == pool }))
}

// claimsOf has an entry for each address that a machine takes from a known IP pool.
func (s *addressStock) claimsOf(p compare.Pool, spec *compare.MachineSpec, side compare.State) []*ipPool {
	template := spec.Infrastructure
	claims, described := provider.ClaimsOf(template.Kind)
	if !described || spec.Partial {
		return nil
	}

	if claims.Via.Kind != "" {
		ref, _ := templateField(template, claims.Via.Field).(map[string]any)
		name, _ := ref["name"].(string)
		template = compare.PartOf(side.Find(model.GroupKind{Group: template.Group, Kind: claims.Via.Kind}, p.Namespace, p.OwnName(spec, name)))
	}

	var out []*ipPool
	for _, ref := range claims.PoolReferences(template.Field) {
		out = append(out, s.named(ref.Kind, p.Namespace, p.OwnName(spec, ref.Name)))
	}

	for _, addresses := range claims.OfCluster {
		out = append(out, s.ofCluster(p, addresses))
	}
	return lists.Filter(out, func(pool *ipPool) bool { return pool != nil })
}

// named finds an IP pool that is an object of its own.
func (s *addressStock) named(kind, namespace, name string) *ipPool {
	ref := model.Reference{Namespace: namespace, Name: name}
	sizeOf := capacity.InClusterSize
	switch kind {
	case "":
		ref.GroupKind = capacity.Metal3PoolKind
		sizeOf = capacity.Metal3Size
	case capacity.PoolKind.Kind:
		ref.GroupKind = capacity.PoolKind
	case capacity.GlobalPoolKind.Kind:
		ref.GroupKind = capacity.GlobalPoolKind
		ref.Namespace = ""
	default:
		return nil // its addresses are managed outside of the cluster
	}

	pool, read := s.pools[ref]
	if read {
		return pool
	}

	if o := find(s.change.After, ref); o != nil {
		if size, known := sizeOf(compare.PartOf(o).Field("spec")); known {
			pool = &ipPool{name: o.Kind + "/" + name, what: "addresses of " + o.Kind + " " + name, definition: o, size: size}
			pool.used = capacity.Used(find(s.change.Before, ref))
		}
	}

	s.pools[ref] = pool
	return pool
}

// find takes any namespace for a reference without one: manifests of a cluster-scoped kind get the default.
func find(side compare.State, ref model.Reference) *model.Object {
	if ref.Namespace != "" {
		return side.Find(ref.GroupKind, ref.Namespace, ref.Name)
	}
	for _, o := range side.List(ref.GroupKind, "") {
		if o.Name == ref.Name {
			return o
		}
	}
	return nil
}

// ofCluster finds an IP pool that the provider makes from the infrastructure of the pool's Cluster.
func (s *addressStock) ofCluster(p compare.Pool, addresses provider.ClusterAddresses) *ipPool {
	cluster := p.After().Cluster
	if cluster.Kind != addresses.Kind || cluster.Field("spec", addresses.Unless) != nil {
		return nil
	}

	owner := p.Cluster
	if cluster.Written != nil {
		owner = cluster.Written.Name
	}

	ref := model.Reference{GroupKind: capacity.PoolKind, Namespace: p.Namespace, Name: owner + addresses.Suffix}
	if pool := s.pools[ref]; pool != nil {
		return pool
	}

	size, known := capacity.InClusterSize(cluster.Field("spec", addresses.Field))
	if !known {
		return nil
	}

	s.pools[ref] = &ipPool{
		name: addresses.Field, what: "addresses from " + addresses.Field + " of its " + addresses.Kind,
		definition: cluster.Written, size: size, used: capacity.Used(find(s.change.Before, ref)),
	}
	return s.pools[ref]
}
