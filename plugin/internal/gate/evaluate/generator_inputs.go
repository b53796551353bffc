package evaluate

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file says which objects may decide the clusters of an ApplicationSet. With Open Cluster
// Management, a Placement selects ManagedClusters from the ManagedClusterSets that are bound to its namespace.
// A generator reads the result in a PlacementDecision, or through the cluster Secrets that a GitOpsCluster writes.
// Any link of that chain may be outside git, so every object of those kinds counts.

func (s poolSet) mayRead(o *model.Object) bool {
	switch gk := o.GroupKind(); {
	case kinds.SelectsClusters(gk):
		return s.usesClusters()
	case gk == manifest.ConfigMap:
		link := kinds.Link{Kind: o.Kind, Name: o.Name}
		return s.mayReadIn(o.Namespace) && slices.Contains(argocd.GeneratorConfigMaps(s.unit.Definition.Find("spec")), link)
	}
	// The Secrets of a Cluster generator need no rule here, because rendering shows their effect.
	return s.hasDecisionGenerator && s.mayReadIn(o.Namespace) && render.IsClusterSecret(o)
}

// inputsInWrapper describes each embedded object that the set may read. The wrapper may be nil.
func (s poolSet) inputsInWrapper(wrapper *model.Object) []string {
	if wrapper == nil {
		return nil
	}
	return lists.SortedUnique(s.inputsIn(wrapper.Find("spec"), ""))
}

// selectionKindLine finds a manifest in a raw template, which is not YAML. A lookup of that kind edits nothing.
var selectionKindLine = regexp.MustCompile(`\bkind: *["']?(` +
	strings.Join(lists.Map(kinds.ClusterSelectionKinds, func(gk model.GroupKind) string { return gk.Kind }), "|") + `)\b`)

// inputsIn searches a part of a wrapper. mode has the settings with which the enclosing policies apply that part.
func (s poolSet) inputsIn(v model.Value, mode string) []string {
	for _, setting := range []string{"disabled", "remediationAction", "complianceType"} {
		mode += v.Find(setting).Text()
	}
	isRawInput := s.usesClusters() && selectionKindLine.MatchString(v.Text())
	if isRawInput || v.Find("kind").Exists() && s.mayRead(model.NewObject(v.Node(), model.Origin{})) {
		return []string{mode + manifest.Canonical(v)}
	}
	return lists.FlatMap(v.Children(), func(child model.Value) []string { return s.inputsIn(child, mode) })
}

// usualArgoCDNamespaces are those in which Argo CD and OpenShift GitOps are installed by default.
var usualArgoCDNamespaces = []string{"argocd", "openshift-gitops"}

// mayReadIn reports whether a namespace may be Argo CD's, in which a generator reads its inputs wherever its set is.
// A set outside the usual namespaces may be in that of a team, and so rules out none.
func (s poolSet) mayReadIn(namespace string) bool {
	return mayBeSameNamespace(namespace, s.unit.Namespace) || slices.Contains(usualArgoCDNamespaces, namespace) ||
		!slices.Contains(usualArgoCDNamespaces, s.unit.Namespace)
}

// mayBeSameNamespace reports whether two namespaces may be the same. The namespace default matches any, because a
// manifest for `kubectl apply -n argocd` has it here.
func mayBeSameNamespace(a, b string) bool {
	matchesAny := func(name string) bool { return manifest.IsComputed(name) || name == metav1.NamespaceDefault }
	return a == b || matchesAny(a) || matchesAny(b)
}
