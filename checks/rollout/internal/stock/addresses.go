package stock

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// addressStock counts the addresses that machines take from IP pools. Every pool of machines is
// added first, and usedBy then says what the others leave for one of them.
type addressStock struct {
	change *compare.Change
	// ipPools caches the IP pools. One that is missing, or whose size is unknown, is cached as nil.
	ipPools map[model.Reference]*ipPool
}

// ipPool is one range of addresses. name and description become Use.Name and Use.Description.
type ipPool struct {
	name, description string
	definition        *model.Object
	size              int
	// neededByMachines counts the addresses that all machines need after the change.
	neededByMachines int
	// usedInStatus counts those that the IP pool's status shows in use before it.
	usedInStatus int
}

func newAddressStock(change *compare.Change) *addressStock {
	return &addressStock{change: change, ipPools: map[model.Reference]*ipPool{}}
}

func (s *addressStock) addDemand(p compare.Pool) {
	for _, ips := range s.claimsOf(p, p.After(), s.change.After) {
		ips.neededByMachines += Size(p)
	}
}

// usedBy says, for each IP pool that p's machines take addresses from, how many are left for p. The
// manifests show what other machines will need, and the IP pool's status shows what they hold now. The
// higher number counts.
func (s *addressStock) usedBy(p compare.Pool) []Use {
	claims := s.claimsOf(p, p.After(), s.change.After)
	if len(claims) == 0 {
		return nil
	}

	oldClaims := s.claimsOf(p, oldSpec(p), s.change.Before)

	var out []Use
	for _, ips := range lists.Distinct(claims) {
		use := Use{Name: ips.name, Description: ips.description, Definition: ips.definition, Total: ips.size}
		use.PerNewMachine = occurrences(claims, ips)
		use.PerOldMachine = occurrences(oldClaims, ips)
		neededByOthers := ips.neededByMachines - Size(p)*use.PerNewMachine
		heldByOthers := ips.usedInStatus - oldSize(p)*use.PerOldMachine
		use.ByOthers = max(0, neededByOthers, heldByOthers)
		out = append(out, use)
	}
	return out
}

func occurrences(claims []*ipPool, ips *ipPool) int {
	return len(lists.Filter(claims, func(other *ipPool) bool { return other == ips }))
}

// claimsOf returns the IP pool of each address that one machine takes. An IP pool is listed twice if it
// gives the machine two addresses, and not at all if its size is unknown.
func (s *addressStock) claimsOf(p compare.Pool, spec *compare.MachineSpec, state compare.State) []*ipPool {
	template := spec.Infrastructure
	fields, described := provider.ClaimsOf(template.Kind) // where this kind of template refers to IP pools
	if !described || spec.IncompleteClass {
		return nil
	}

	if fields.Via.Kind != "" { // the references are in another object, such as a Metal3DataTemplate
		ref, _ := templateField(template, fields.Via.Field).(map[string]any)
		name, _ := ref["name"].(string)
		template = compare.PartOf(state.Find(model.GroupKind{Group: template.Group, Kind: fields.Via.Kind}, p.Namespace, p.WithOwnNames(spec, name)))
	}

	var out []*ipPool
	for _, ref := range fields.PoolReferences(template.Field) {
		out = append(out, s.ipPoolByName(ref.Kind, p.Namespace, p.WithOwnNames(spec, ref.Name)))
	}

	for _, addresses := range fields.ClusterPools {
		out = append(out, s.ipPoolFromClusterSpec(p, addresses))
	}
	return lists.Filter(out, func(ips *ipPool) bool { return ips != nil })
}

// ipPoolByName finds an IP pool object. An empty kind means an IPPool of Metal3.
func (s *addressStock) ipPoolByName(kind, namespace, name string) *ipPool {
	ref := model.Reference{Namespace: namespace, Name: name}
	sizeOf := capacity.InClusterSize
	switch kind {
	case "":
		ref.GroupKind = capacity.Metal3PoolKind
		sizeOf = capacity.Metal3Size
	case capacity.InClusterIPPoolKind.Kind:
		ref.GroupKind = capacity.InClusterIPPoolKind
	case capacity.GlobalPoolKind.Kind:
		ref.GroupKind = capacity.GlobalPoolKind
		ref.Namespace = ""
	default:
		return nil // its addresses are managed outside of the cluster
	}

	ips, cached := s.ipPools[ref]
	if cached {
		return ips
	}

	if o := find(s.change.After, ref); o != nil {
		if size, known := sizeOf(compare.PartOf(o).Field("spec")); known {
			ips = &ipPool{name: o.Kind + "/" + name, description: "addresses of " + o.Kind + " " + name, definition: o, size: size}
			ips.usedInStatus = capacity.Used(find(s.change.Before, ref))
		}
	}

	s.ipPools[ref] = ips
	return ips
}

// find looks in all namespaces if ref has none, because manifests of a cluster-scoped kind get the
// default namespace.
func find(state compare.State, ref model.Reference) *model.Object {
	if ref.Namespace != "" {
		return state.Find(ref.GroupKind, ref.Namespace, ref.Name)
	}
	for _, o := range state.List(ref.GroupKind, "") {
		if o.Name == ref.Name {
			return o
		}
	}
	return nil
}

// ipPoolFromClusterSpec finds an IP pool that has no manifest, because the provider makes it from a field
// of the infrastructure cluster, such as ipv4Config of a ProxmoxCluster. addresses describes that field.
func (s *addressStock) ipPoolFromClusterSpec(p compare.Pool, addresses provider.ClusterAddresses) *ipPool {
	cluster := p.After().Cluster
	if cluster.Kind != addresses.Kind || cluster.Field("spec", addresses.Unless) != nil { // that field lets machines use other IP pools
		return nil
	}

	owner := p.Cluster
	if cluster.Manifest != nil {
		owner = cluster.Manifest.Name
	}

	ref := model.Reference{GroupKind: capacity.InClusterIPPoolKind, Namespace: p.Namespace, Name: owner + addresses.Suffix}
	if ips := s.ipPools[ref]; ips != nil {
		return ips
	}

	size, known := capacity.InClusterSize(cluster.Field("spec", addresses.Field))
	if !known {
		return nil
	}

	s.ipPools[ref] = &ipPool{
		name: addresses.Field, description: "addresses from " + addresses.Field + " of its " + addresses.Kind,
		definition: cluster.Manifest, size: size, usedInStatus: capacity.Used(find(s.change.Before, ref)),
	}
	return s.ipPools[ref]
}
