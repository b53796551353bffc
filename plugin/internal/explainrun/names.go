package explainrun

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
)

// isField reports whether a path leads into an object, as in `kubectl explain`.
func isField(text string) bool {
	first, _, _ := strings.Cut(text, ".")
	return slices.Contains([]string{"metadata", "spec", "status"}, first)
}

// selection says which pools of an input are explained.
type selection struct {
	// args are the words from which names were read.
	args      []string
	names     []poolname.Ref
	namespace string
	// hostedCluster and cluster are NAME or NAMESPACE/NAME, "" for all; the first
	// selects NodePools only.
	hostedCluster, cluster string
	// matches applies selectors, nil for all.
	matches func(*model.Object) bool
	// owners are the NodePools, as NAMESPACE/NAME, whose workload a name means.
	owners map[string]poolname.Ref
	// part is that of a shard, nil for all.
	part *part
}

// wants applies everything but names.
func (s selection) wants(o *model.Object, cluster string) bool {
	if s.namespace != "" && s.namespace != o.Namespace {
		return false
	}
	for _, c := range []string{s.hostedCluster, s.cluster} {
		if c != "" && c != cluster && c != o.Namespace+"/"+cluster {
			return false
		}
	}
	return s.part.takes(o.Namespace, cluster) && (s.matches == nil || s.matches(o))
}

// pick returns the wanted pools, and the names that no pool has.
func (s selection) pick(all []*model.Object, own []*pools.Pool) ([]*model.Object, []*pools.Pool, []poolname.Ref) {
	names := s.names
	found := map[poolname.Ref]bool{}
	wanted := func(o *model.Object, cluster string) bool {
		if n, named := s.owners[o.Namespace+"/"+o.Name]; named && o.Kind == "NodePool" {
			found[n] = true
			return true
		}
		if !s.wants(o, cluster) {
			return false
		}
		taken := len(names) == 0
		for _, n := range names {
			if n.Selects(poolname.Of(o, cluster)) {
				found[n], taken = true, true
			}
		}
		return taken
	}
	nodePools := lists.Filter(all, func(o *model.Object) bool { return wanted(o, o.Get("spec", "clusterName").Text()) })
	clusterPools := lists.Filter(own, func(p *pools.Pool) bool { return s.hostedCluster == "" && wanted(p.Object, p.Cluster) })
	return nodePools, clusterPools, lists.Filter(names, func(n poolname.Ref) bool {
		missing := !found[n] && n.Name != ""
		found[n] = true // told once
		return missing
	})
}

// resolved settles what the words alone leave open, by the pools of the selected namespace. A word
// that looks like the kind of a control plane is a name where a pool has it.
func (s selection) resolved(all []poolname.Pool) []poolname.Ref {
	out := slices.Clone(s.names)
	if len(s.args) > 0 && namesPlane(s.args[0], all) {
		out = lists.Map(s.args, poolname.ParseName)
	}

	inNamespace := lists.Filter(all, func(p poolname.Pool) bool { return s.namespace == "" || p.Namespace == s.namespace })
	workloads := slices.Collect(maps.Values(s.owners))
	for i, n := range out {
		if !slices.Contains(workloads, n) {
			out[i], _ = n.Resolve(inNamespace)
		}
	}
	return out
}

// namesPlane reports whether a word such as "shopcontrolplane" is the name of a pool, and the kind of none.
func namesPlane(word string, all []poolname.Pool) bool {
	kind, _ := poolname.KindNamed(word)
	return poolname.IsPlane(kind) &&
		slices.ContainsFunc(all, func(p poolname.Pool) bool { return p.Name == word }) &&
		!slices.ContainsFunc(all, func(p poolname.Pool) bool { return strings.EqualFold(p.Kind, kind) })
}

// describePools gives what names can say about pools.
func describePools(nodePools []*model.Object, own []*pools.Pool) []poolname.Pool {
	var out []poolname.Pool
	for _, o := range nodePools {
		out = append(out, poolname.Of(o, o.Get("spec", "clusterName").Text()))
	}
	for _, p := range own {
		out = append(out, poolname.Of(p.Object, p.Cluster))
	}
	return out
}

// errNoPool is in the chain of errors about names that no pool has.
var errNoPool = errors.New("not found")

// meant says what was probably meant by a name that is no pool's.
func (o *run) meant(err error) error {
	for _, n := range o.selection.names {
		if _, there := os.Stat(n.Text); there == nil && !o.fromFiles() {
			return fmt.Errorf("%s is a file, not a pool: did you mean --filename %s?", n.Text, n.Text)
		}
		if _, ok := catalog.Named(n.Text); ok {
			return fmt.Errorf("%s is a rule, not a pool: did you mean 'rules explain %s'?", n.Text, n.Text)
		}
		if d, ok := secretstate.Describe(n.Text); ok && string(d.State) == n.Text {
			return fmt.Errorf("%s is a state, not a pool: did you mean 'rules explain %s', or --state %s?", n.Text, n.Text, n.Text)
		}
		if _, field, _ := strings.Cut(n.Text, "."); isField(field) {
			return fmt.Errorf("%s is not a pool: for API field documentation, run 'kubectl explain %s'", n.Text, n.Text)
		}
	}
	return err
}

// notFound says that named pools are nowhere, as kubectl does.
func notFound(names []poolname.Ref, where string) error {
	texts := make([]string, len(names))
	for i, n := range names {
		switch n.Kind {
		case "":
			texts[i] = fmt.Sprintf("pool %q", n.Text)
		default:
			texts[i] = fmt.Sprintf("%s %q", n.Kind, n.Name)
		}
	}
	return fmt.Errorf("%s %w %s", strings.Join(texts, ", "), errNoPool, where)
}
