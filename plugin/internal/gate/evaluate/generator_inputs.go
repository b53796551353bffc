package evaluate

import (
	"cmp"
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

// This file says which objects and labels may decide the clusters of an ApplicationSet. With Open Cluster
// Management, a Placement selects ManagedClusters from the ManagedClusterSets that are bound to its namespace.
// A generator reads the result in a PlacementDecision, or through the cluster Secrets that a GitOpsCluster writes.

func (s poolSet) mayRead(o *model.Object) bool {
	hasDecisions := len(s.decisionGenerators) > 0
	switch o.GroupKind() {
	case kinds.ManagedCluster, kinds.GitOpsCluster:
		return s.usesClusters()
	case kinds.ManagedClusterSet:
		return s.usesPlacements()
	case kinds.ManagedClusterSetBinding:
		return s.mayUsePlacement(o.Namespace, kinds.AnyName)
	case kinds.Placement, kinds.PlacementRule:
		return s.mayUsePlacement(o.Namespace, o.Name)
	case kinds.PlacementDecision:
		placement, _ := o.Label(kinds.PlacementLabel)
		return s.mayUsePlacement(o.Namespace, placement)
	case manifest.ConfigMap:
		link := kinds.Link{Kind: o.Kind, Name: o.Name}
		return s.mayReadIn(o.Namespace) && slices.Contains(argocd.GeneratorConfigMaps(s.unit.Definition.Find("spec")), link)
	}
	// The Secrets of a Cluster generator need no rule here, because rendering shows their effect.
	return hasDecisions && s.mayReadIn(o.Namespace) && render.IsClusterSecret(o)
}

// usualArgoCDNamespaces are those in which Argo CD and OpenShift GitOps are installed by default.
var usualArgoCDNamespaces = []string{"argocd", "openshift-gitops"}

// mayReadIn reports whether a namespace may be Argo CD's, in which a generator reads its inputs wherever its set is.
// A set outside the usual namespaces may be in that of a team, and so rules out none.
func (s poolSet) mayReadIn(namespace string) bool {
	return s.likelyReadsIn(namespace) || !slices.Contains(usualArgoCDNamespaces, s.unit.Namespace)
}

func (s poolSet) likelyReadsIn(namespace string) bool {
	return mayBeSameNamespace(namespace, s.unit.Namespace) || slices.Contains(usualArgoCDNamespaces, namespace)
}

func (s poolSet) usesPlacements() bool { return s.mayUsePlacement(kinds.AnyName, kinds.AnyName) }

// mayUsePlacement reports whether a generator reads the decisions of a Placement, or a GitOpsCluster registers
// the clusters of that Placement with Argo CD.
func (s poolSet) mayUsePlacement(namespace, name string) bool {
	readsIt := func(generator model.Value) bool {
		return s.mayReadIn(namespace) && mayBeSameName(name, placementOf(generator))
	}
	registersIt := func(o *render.Object) bool {
		return mayBeSameNamespace(namespace, o.Namespace) && mayBeSameName(name, registeredPlacement(o))
	}
	return slices.ContainsFunc(s.decisionGenerators, readsIt) || s.usesClusters() && slices.ContainsFunc(s.selection().gitOpsClusters, registersIt)
}

var decisionSuffix = regexp.MustCompile(`-decision-\d+$`)

// placementOf returns the name of the Placement whose decisions a generator reads, or kinds.AnyName if it does not
// name one. The decisions of the Placement sites have that name in a label, and are themselves named sites-decision-1
// and so on.
func placementOf(generator model.Value) string {
	name := decisionSuffix.ReplaceAllString(generator.Find("name").Text(), "")
	return cmp.Or(name, generator.Find("labelSelector", "matchLabels", kinds.PlacementLabel).Text())
}

func mayBeSameName(a, b string) bool {
	isUnknown := func(name string) bool {
		return name == kinds.AnyName || manifest.IsComputed(name) || strings.Contains(name, "{{")
	}
	return a == b || isUnknown(a) || isUnknown(b)
}

// mayBeSameNamespace reports whether two namespaces may be the same. The namespace default matches any, because a
// manifest for `kubectl apply -n argocd` has it here.
func mayBeSameNamespace(a, b string) bool {
	return mayBeSameName(a, b) || a == metav1.NamespaceDefault || b == metav1.NamespaceDefault
}

// readsLabel reports whether a Cluster generator may select by a label of a ManagedCluster, or pass it to the
// template. Those labels are copied to the cluster Secret.
func (s poolSet) readsLabel(key string) bool {
	matchesIt := func(generator model.Value) bool { return generator.Find("selector", "matchLabels", key).Present() }
	set := s.unit.Definition
	return len(s.clusterGenerators) > 0 && s.labelReads.Get(key, func() bool {
		return slices.ContainsFunc(s.clusterGenerators, matchesIt) || set.Mentions("metadata.labels."+key) || hasExpressionOnLabel(set.Object, key)
	})
}

// mayDeselectBy reports whether the edit of a label may take a ManagedCluster out of a Placement of the set.
func (s poolSet) mayDeselectBy(key string, edit field) bool {
	use := s.labelUses.Get(key, func() labelUse { return s.placementUseOf(key) })
	return use == labelDecisive || use == labelRequired && edit.old.Exists()
}

// readsAllLabels matches a template such as {{ toYaml .metadata.labels }} or {{ index .metadata.labels $key }}.
var readsAllLabels = regexp.MustCompile(`metadata\.labels(\s*[|})-]|\s+[$(.])`)

// hasExpressionOnLabel reports whether an expression in an object's spec may read a label. It searches
// matchExpressions, and templates or CEL such as `index .metadata.labels "region"`.
func hasExpressionOnLabel(o *model.Object, key string) (found bool) {
	manifest.VisitScalars(o.Find("spec"), func(v model.Value) {
		text := v.Text()
		found = found || text == key || strings.Contains(text, "labels") && (strings.Contains(text, key) || readsAllLabels.MatchString(text))
	})
	return found || slices.ContainsFunc(celExpressionsOf(o), mayReadAnyLabel)
}

func celExpressionsOf(placement *model.Object) []string {
	return lists.FlatMap(placement.Find("spec", "predicates").Items(), func(item model.Value) []string {
		return manifest.StringItems(item.Find("requiredClusterSelector", "celSelector", "celExpressions"))
	})
}

const celLabelKey = `("[\w./-]+"|'[\w./-]+')`

// celReadOfOneLabel matches the forms of CEL that spell out the key of the label that they read.
var celReadOfOneLabel = regexp.MustCompile(strings.Join([]string{
	`labels\[\??` + celLabelKey + `\]`, // labels["tier"]
	`labels\.\??\w+\s*($|[^\w\s(])`,    // labels.tier, but not a call such as labels.exists(...)
	`(^|[(&|])\s*` + celLabelKey + `\s+in\s+managedCluster\.metadata\.labels\s*($|[)&|])`,
}, "|"))

// mayReadAnyLabel reports whether a CEL expression uses the labels without naming a key, as this one does:
//
//	managedCluster.metadata.labels.exists(key, key.startsWith("tier"))
func mayReadAnyLabel(expression string) bool {
	return strings.Contains(celReadOfOneLabel.ReplaceAllString(expression, " "), "labels")
}
