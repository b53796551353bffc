package poolname

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Pool is what a name can say about a pool.
type Pool struct {
	Kind, Namespace, Cluster string
	// Name is empty if a controller has yet to generate it, or if only the topology is known.
	Name string
	// Entry is the name in the topology of the Cluster, if the pool is part of one.
	Entry string
}

// Of describes the object of a pool in a cluster.
func Of(o *model.Object, cluster string) Pool {
	deployment, _ := o.Label("topology.cluster.x-k8s.io/deployment-name")
	pool, _ := o.Label("topology.cluster.x-k8s.io/pool-name")
	return Pool{Kind: o.Kind, Namespace: o.Namespace, Cluster: cluster, Name: o.Name, Entry: cmp.Or(deployment, pool)}
}

// NamesCluster reports whether the name means all pools of a Cluster or HostedCluster.
func (r Ref) NamesCluster() bool { return r.Kind == Cluster || r.Kind == HostedCluster }

// Selects reports whether this reading of the name means a pool.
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
	case r.entry:
		return p.isCalled(r.Name)
	}
	return unsetOr(r.Name, p.Name)
}

func unsetOr(wanted, actual string) bool { return wanted == "" || wanted == actual }

// selectsKind knows that only the ClusterClass tells the kind of a topology's control plane.
func (r Ref) selectsKind(kind string) bool {
	if r.Kind == anyPlane || kind == anyPlane {
		return r.Kind == "" || IsPlane(r.Kind) && IsPlane(kind)
	}
	return unsetOr(r.Kind, kind)
}

// randomSuffix ends the names that Cluster API generates by default. Its alphabet has no vowels.
var randomSuffix = regexp.MustCompile(`-[bcdfghj-np-tv-xz24-9]{5}$`)

// isCalled matches the name of a pool within its Cluster and, while the object is not known,
// the name that Cluster API gives it.
func (p Pool) isCalled(name string) bool {
	entry := p.Entry
	generated := p.Cluster + "-" + p.Entry
	if IsPlane(p.Kind) {
		entry = planeEntry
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

// Resolve returns the first reading that selects any of the pools. If there is none, it
// returns the name as it is, and false.
func (r Ref) Resolve(pools []Pool) (Ref, bool) {
	for _, reading := range r.readings() {
		if slices.ContainsFunc(pools, reading.Selects) {
			reading.Exact = true
			return reading, true
		}
	}
	return r, false
}

// readings lists what the words may mean, the most exact first.
func (r Ref) readings() []Ref {
	if r.Exact || r.Name == "" {
		return []Ref{r}
	}
	if r.KindWord == "" {
		return r.readingsOfPlace()
	}

	withoutKind := Ref{Text: r.Text}.at(strings.Split(r.Text, "/"))
	return slices.Concat([]Ref{withoutKind}, r.readingsOfPlace(), withoutKind.readingsOfPlace())
}

func (r Ref) readingsOfPlace() []Ref {
	if r.NamesCluster() {
		return []Ref{r}
	}
	out := []Ref{r, r.asEntry()}
	if r.Cluster != "" {
		return out
	}

	if r.Namespace != "" { // CLUSTER/POOL
		inCluster := r
		inCluster.Cluster = r.Namespace
		inCluster.Namespace = ""
		out = append(out, inCluster, inCluster.asEntry())
	}

	switch {
	case r.Kind == "": // [NAMESPACE/]CLUSTER
		whole := r
		whole.Kind = Cluster
		out = append(out, whole)
	case IsPlane(r.Kind): // ControlPlane/[NAMESPACE/]CLUSTER
		plane := r.asEntry()
		plane.Cluster = r.Name
		plane.Name = planeEntry
		out = append(out, plane)
	}
	return out
}

func (r Ref) asEntry() Ref {
	r.entry = true
	return r
}

// Namespaces lists where the pools are that a name would select without its namespace, sorted.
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
