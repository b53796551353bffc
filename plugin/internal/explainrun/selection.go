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

type selection struct {
	// args are the command's arguments, from which names were parsed.
	args      []string
	names     []poolname.Ref
	namespace string
	// hostedCluster and cluster are NAME or NAMESPACE/NAME, "" for all; the first
	// selects NodePools only.
	hostedCluster, cluster string
	// matchesSelectors is nil if there are no selectors.
	matchesSelectors func(*model.Object) bool
	// nodePoolsNamedByDeployment maps NAMESPACE/NAME of a NodePool to the argument that names its
	// MachineDeployment.
	nodePoolsNamedByDeployment map[string]poolname.Ref
	shardFilter                *shardFilter
}

// passesFilters applies everything but the names.
func (s selection) passesFilters(o *model.Object, cluster string) bool {
	if s.namespace != "" && s.namespace != o.Namespace {
		return false
	}
	for _, c := range []string{s.hostedCluster, s.cluster} {
		if c != "" && c != cluster && c != o.Namespace+"/"+cluster {
			return false
		}
	}
	return s.shardFilter.includesCluster(o.Namespace, cluster) && (s.matchesSelectors == nil || s.matchesSelectors(o))
}

// apply returns the selected NodePools and Cluster API pools, and the names that match no pool.
func (s selection) apply(allNodePools []*model.Object, clusterAPIPools []*pools.Pool) ([]*model.Object, []*pools.Pool, []poolname.Ref) {
	names := s.names
	found := map[poolname.Ref]bool{}
	isSelected := func(o *model.Object, cluster string) bool {
		if n, named := s.nodePoolsNamedByDeployment[o.Namespace+"/"+o.Name]; named && o.Kind == "NodePool" {
			found[n] = true
			return true
		}
		if !s.passesFilters(o, cluster) {
			return false
		}
		selected := len(names) == 0
		for _, n := range names {
			if n.Selects(poolname.Of(o, cluster)) {
				found[n] = true
				selected = true
			}
		}
		return selected
	}

	nodePools := lists.Filter(allNodePools, func(o *model.Object) bool { return isSelected(o, o.Get("spec", "clusterName").Text()) })
	clusterPools := lists.Filter(clusterAPIPools, func(p *pools.Pool) bool { return s.hostedCluster == "" && isSelected(p.Object, p.Cluster) })
	return nodePools, clusterPools, lists.Filter(names, func(n poolname.Ref) bool {
		missing := !found[n] && n.Name != ""
		found[n] = true // report each name once
		return missing
	})
}

// resolveNames decides what ambiguous arguments mean, from the pools of the selected namespace. A word
// that looks like a control plane's kind is a name if a pool has that name.
func (s selection) resolveNames(all []poolname.Pool) []poolname.Ref {
	out := slices.Clone(s.names)
	if len(s.args) > 0 && isNameNotControlPlaneKind(s.args[0], all) {
		out = lists.Map(s.args, poolname.ParseName)
	}

	inNamespace := lists.Filter(all, func(p poolname.Pool) bool { return s.namespace == "" || p.Namespace == s.namespace })
	deploymentNames := slices.Collect(maps.Values(s.nodePoolsNamedByDeployment))
	for i, n := range out {
		if !slices.Contains(deploymentNames, n) {
			out[i], _ = n.Resolve(inNamespace)
		}
	}
	return out
}

// isNameNotControlPlaneKind reports whether a word such as "shopcontrolplane" only looks like a kind.
func isNameNotControlPlaneKind(word string, all []poolname.Pool) bool {
	kind, _ := poolname.ParseKind(word)
	return poolname.IsControlPlaneKind(kind) &&
		slices.ContainsFunc(all, func(p poolname.Pool) bool { return p.Name == word }) &&
		!slices.ContainsFunc(all, func(p poolname.Pool) bool { return strings.EqualFold(p.Kind, kind) })
}

func describePools(nodePools []*model.Object, clusterAPIPools []*pools.Pool) []poolname.Pool {
	var out []poolname.Pool
	for _, o := range nodePools {
		out = append(out, poolname.Of(o, o.Get("spec", "clusterName").Text()))
	}
	for _, p := range clusterAPIPools {
		out = append(out, poolname.Of(p.Object, p.Cluster))
	}
	return out
}

var errNoPool = errors.New("not found")

// withSuggestion replaces err by a hint if an argument is a file, rule, state or field instead of a pool.
func (o *run) withSuggestion(err error) error {
	for _, n := range o.selection.names {
		if _, statErr := os.Stat(n.Text); statErr == nil && !o.fromFiles() {
			return fmt.Errorf("%s is a file, not a pool: did you mean --filename %s?", n.Text, n.Text)
		}
		if _, ok := catalog.Lookup(n.Text); ok {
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

// notFound returns an error in kubectl's style for names that match no pool.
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
