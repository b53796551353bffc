package poolname

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Pool has the properties of a pool that a name can match.
type Pool struct {
	Kind, Namespace, Cluster string
	// Name is empty if a controller has yet to generate it, or if only the topology is known.
	Name string
	// Entry is the pool's name in its Cluster's topology, if it has one.
	Entry string
}

// Of returns the Pool for an object that belongs to the named cluster.
func Of(o *model.Object, cluster string) Pool {
	deployment, _ := o.Label(wellknown.TopologyDeploymentNameLabel)
	pool, _ := o.Label(wellknown.TopologyPoolNameLabel)
	return Pool{Kind: o.Kind, Namespace: o.Namespace, Cluster: cluster, Name: o.Name, Entry: cmp.Or(deployment, pool)}
}

// Resolve decides what a name on the command line means. For shop/web, it tries in this order:
//
//  1. the object web in the namespace shop
//  2. the topology entry web of a Cluster in the namespace shop
//  3. the object web, and then the topology entry web, of the Cluster shop
//  4. all pools of the Cluster web in the namespace shop
//
// It returns the first interpretation that selects any of the pools, or else r and false.
func (r Ref) Resolve(pools []Pool) (Ref, bool) {
	for _, candidate := range r.interpretations() {
		if slices.ContainsFunc(pools, candidate.Selects) {
			candidate.Exact = true // it must not be reinterpreted
			return candidate, true
		}
	}
	return r, false
}

// interpretations lists what the name may mean, the most exact first.
func (r Ref) interpretations() []Ref {
	if r.Exact || r.Name == "" {
		return []Ref{r}
	}
	if r.KindWord == "" { // It does not start with a kind.
		return r.pathInterpretations()
	}

	// The first segment was parsed as a kind, but clusters/workers may be a pool in the namespace clusters.
	// An object of exactly that name wins. Then come the readings with the kind, and the looser ones without it.
	withoutKind := Ref{Text: r.Text}.withPath(strings.Split(r.Text, "/"))
	return slices.Concat([]Ref{withoutKind}, r.pathInterpretations(), withoutKind.pathInterpretations())
}

// pathInterpretations lists what the segments after the kind may mean.
func (r Ref) pathInterpretations() []Ref {
	if r.NamesCluster() {
		return []Ref{r}
	}
	out := []Ref{r, r.asTopologyEntry()}
	if r.Cluster != "" {
		return out
	}

	if r.Namespace != "" {
		// The first segment may be a Cluster: CLUSTER/POOL.
		inCluster := r
		inCluster.Cluster = r.Namespace
		inCluster.Namespace = ""
		out = append(out, inCluster, inCluster.asTopologyEntry())
	}

	switch {
	case r.Kind == "":
		// The name may be a whole Cluster: [NAMESPACE/]CLUSTER.
		wholeCluster := r
		wholeCluster.Kind = Cluster
		out = append(out, wholeCluster)
	case IsControlPlaneKind(r.Kind):
		// A control plane may be named by its Cluster: ControlPlane/[NAMESPACE/]CLUSTER.
		controlPlane := r.asTopologyEntry()
		controlPlane.Cluster = r.Name
		controlPlane.Name = controlPlaneEntry
		out = append(out, controlPlane)
	}
	return out
}

func (r Ref) asTopologyEntry() Ref {
	r.isEntryName = true
	return r
}

// NamesCluster reports whether the name means all pools of a Cluster or HostedCluster.
func (r Ref) NamesCluster() bool { return r.Kind == Cluster || r.Kind == HostedCluster }

// Selects reports whether the Ref matches the pool, without trying other interpretations.
func (r Ref) Selects(p Pool) bool {
	switch {
	case !unsetOr(r.Namespace, p.Namespace), !unsetOr(r.Cluster, p.Cluster):
		return false
	case r.Kind == HostedCluster && p.Kind != "NodePool":
		return false
	case r.NamesCluster():
		return unsetOr(r.Name, p.Cluster)
	case !r.selectsKind(strings.ToLower(p.Kind)):
		return false
	case r.isEntryName:
		return p.hasTopologyEntryName(r.Name)
	}
	return unsetOr(r.Name, p.Name)
}

func unsetOr(wanted, actual string) bool { return wanted == "" || wanted == actual }

// selectsKind matches the kind. The generic kind "controlplane" matches that of any provider, because a
// topology does not say which one its ClusterClass uses.
func (r Ref) selectsKind(kind string) bool {
	if r.Kind == anyControlPlane || kind == anyControlPlane {
		return r.Kind == "" || (IsControlPlaneKind(r.Kind) && IsControlPlaneKind(kind))
	}
	return unsetOr(r.Kind, kind)
}

// randomSuffix ends the names that Cluster API generates by default. Its alphabet has no vowels.
var randomSuffix = regexp.MustCompile(`-[bcdfghj-np-tv-xz24-9]{5}$`)

// hasTopologyEntryName reports whether name is the pool's name in its topology. While the pool's object is
// unknown, the name that Cluster API would generate for it matches too.
func (p Pool) hasTopologyEntryName(name string) bool {
	entry := p.Entry
	generated := p.Cluster + "-" + p.Entry
	if IsControlPlaneKind(p.Kind) {
		entry = controlPlaneEntry
		generated = p.Cluster
	}

	if name == entry {
		return true
	}
	if p.Name != "" {
		return false
	}
	return name == generated || randomSuffix.ReplaceAllString(name, "") == generated
}

// Namespaces returns the sorted namespaces of the pools that the name selects. If it selects none, its
// namespace is ignored.
func (r Ref) Namespaces(pools []Pool) []string {
	found, ok := r.Resolve(pools)
	if !ok {
		anywhere := r
		anywhere.Namespace = ""
		found, _ = anywhere.Resolve(pools)
	}

	var out []string
	for _, p := range pools {
		if found.Selects(p) {
			out = append(out, p.Namespace)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
