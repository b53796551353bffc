package parity

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// This file has each difference between a cluster and a file that is intended, with its reason.

// asExplainReadsThem removes from a dump what `explain` does not ask a management cluster for.
func asExplainReadsThem(objects []*object) []*object {
	return lists.FilterMap(objects, func(o *object) (*object, bool) {
		switch o.GetKind() {
		case "Secret": // Only the metadata is listed, unless the user passes --payloads.
			return &object{Object: map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": o.Object["metadata"]}}, true
		case "Node": // It belongs to a workload cluster, which needs --workload.
			return nil, false
		case "Deployment": // No role may list them, so a provider is found only in its default namespace.
			return o, o.GetLabels()["cluster.x-k8s.io/provider"] == "" || strings.HasSuffix(o.GetNamespace(), "-system")
		}
		return o, true
	})
}

const spareName = "spare-item"

// withProofOfAbsence adds a spare item of some kinds to each namespace. A cluster proves that an object does not
// exist, but a saved list proves that only for the namespaces of its items.
func withProofOfAbsence(held, others []*object, hasSpare func(kind string) bool) []*object {
	all := slices.Concat(held, others)
	namespaces := lists.FlatMap(all, func(o *object) []string {
		if o.GetKind() == "NodePool" {
			return []string{o.GetNamespace(), o.GetNamespace() + "-" + text(o, "spec", "clusterName")}
		}
		return []string{o.GetNamespace()}
	})
	held = slices.Clone(held)
	for _, kind := range servedKinds(all) {
		for _, namespace := range lists.SortedUnique(namespaces) {
			if namespace != "" && isValidName(namespace) && kinds.RoleOf(model.GroupKind(kind.GroupKind())) != kinds.Product && hasSpare(kind.Kind) {
				held = append(held, newObject(kind, namespace, spareName))
			}
		}
	}
	return held
}

// withTrustBundles adds the ConfigMaps that HostedClusters trust to a dump that was saved without any ConfigMap.
// Such a dump says nothing about them, but a cluster that lacks one stops every reconcile.
func withTrustBundles(held []*object) []*object {
	if slices.ContainsFunc(held, func(o *object) bool { return o.GetKind() == "ConfigMap" }) {
		return held
	}
	bundles := map[types.NamespacedName]*object{}
	for _, o := range held {
		if name := text(o, "spec", "additionalTrustBundle", "name"); o.GetKind() == "HostedCluster" && name != "" {
			bundle := newObject(schema.GroupVersionKind{Version: "v1", Kind: "ConfigMap"}, o.GetNamespace(), name)
			bundle.Object["data"] = map[string]any{"ca-bundle.crt": "a certificate"}
			bundles[types.NamespacedName{Namespace: o.GetNamespace(), Name: name}] = bundle
		}
	}
	return slices.AppendSeq(slices.Clone(held), maps.Values(bundles))
}

// holdsCredentials reports whether explain-no-secrets.yaml omits a kind on purpose.
func holdsCredentials(kind schema.GroupVersionKind) bool {
	return kind.Kind == "Secret" || kind.Kind == "TalosConfig"
}

func asksForCredentials(r *http.Request) bool {
	return strings.Contains(r.URL.Path, "/secrets") || strings.Contains(r.URL.Path, "/talosconfigs")
}

// isAboutConfigMaps reports whether the plugin expects a refusal, and goes on with the verb that the role has.
// The gate's role may list ConfigMaps, and that of wait may get them.
func isAboutConfigMaps(r *http.Request) bool {
	return strings.Contains(r.URL.Path, "/configmaps/") || strings.HasSuffix(r.URL.Path, "/configmaps") && r.URL.Query().Has("watch")
}

// waitsForEdit reports whether wait does not trust a pool's health yet. It cannot date an edit of an object
// without managedFields, and first gives the controllers time to see it.
func waitsForEdit(e waitEvent) bool {
	return e.Health == "Progressing" && e.WaitingFor != "" && e.Cause.Object == ""
}

// furtherGroups returns the rules that a user must add to our roles, as --api-group does.
func furtherGroups(objects []*object, verbs ...string) []rbacv1.PolicyRule {
	groups := lists.SortedUnique(lists.Map(lists.Filter(objects, needsFurtherGroup), func(o *object) string { return kindOf(o).Group }))
	return lists.Map(groups, func(group string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{"*"}, Verbs: verbs}
	})
}

// needsFurtherGroup reports whether an object belongs to a product such as Rancher, may embed Secrets as a
// ManifestWork does, or belongs to a provider with its own API group. In the cases, such a group is below example.com or example.org.
func needsFurtherGroup(o *object) bool {
	kind := model.GroupKind(kindOf(o))
	isOfProduct := kinds.RoleOf(kind) == kinds.Product || strings.HasSuffix(kind.Group, ".cattle.io") || kind.Group == "infrastructure.giantswarm.io"
	return isOfProduct || manifest.IsWrapper(kind) || kind.Kind == "ResourceSet" || strings.Contains(kind.Group, "example.")
}

// listsOfCheckOnly let `check` run under a preflight's role. The preflight itself gets these objects by name.
var listsOfCheckOnly = []rbacv1.PolicyRule{{
	APIGroups: []string{"kustomize.toolkit.fluxcd.io", "helm.toolkit.fluxcd.io", "argoproj.io"}, Resources: []string{"*"}, Verbs: []string{"list"},
}}

// comparedOnlyInFiles are the cases that edit an installer or a mutating policy.
var comparedOnlyInFiles = []string{"installers-against-dump"}

// intendedDifference returns why the gate may answer differently in a cluster, or "" if it must not.
func intendedDifference(tr trial, fromFile, live answer) string {
	isBlocked := live.code == program.ExitFindings
	onlyLive := strings.Join(onlyIn(live.results, fromFile.results), "\n")
	outsideInput := func(matches func(*object) bool) bool {
		inInput := lists.Map(tr.input, nameOf)
		return slices.ContainsFunc(tr.held, func(o *object) bool { return matches(o) && !slices.Contains(inInput, nameOf(o)) })
	}

	switch {
	case !isBlocked && slices.Contains(comparedOnlyInFiles, tr.caseName):
		return "the gate does not read installers and admission policies from a cluster, where each sync would otherwise block"
	case isBlocked && slices.ContainsFunc(tr.held, lacksControlPlane):
		return "a file may leave out a Cluster's controlPlaneRef, but in a cluster the control plane is then still to be created"
	case isBlocked && strings.Contains(onlyLive, "rollout/missing-template"):
		return "only a cluster proves that a template does not exist"
	case isBlocked && slices.Contains(fromFile.notes, "controller-release") && !slices.Contains(live.notes, "controller-release"):
		return "only a cluster proves that the input adds a setting of a controller"
	case isBlocked && tr.caseName == "approval-accept-dump-fbd96e672":
		return "the state of a cluster refutes a refusal that was accepted without it"
	case isBlocked && outsideInput(isSecret):
		return "the gate reads no Secret, such as one that shows a NodePool's deployed configuration"
	case slices.Contains(live.notes, "secret-value"):
		return "the gate cannot compare a Secret, and says so"
	case !slices.ContainsFunc(tr.input, func(o *object) bool { return !isSecret(o) && !strings.HasPrefix(o.GetName(), "approval-") }):
		return "an input of only Secrets and approvals does not make the gate list any pool"
	case isBlocked && outsideInput(func(o *object) bool { return kindOf(o).Group == "operator.cluster.x-k8s.io" }):
		return "the gate finds a controller's release in its Deployment, which the case lacks"
	case len(tr.input) == 1 && strings.HasSuffix(kindOf(tr.input[0]).Group, "example.com"):
		return "without a pool or the setting machineKinds, nothing shows that an API group is a provider's"
	}
	return ""
}

func isSecret(o *object) bool {
	return o.GetKind() == "Secret" || kinds.MakesSecret(model.GroupKind(kindOf(o)))
}

func lacksControlPlane(o *object) bool {
	return o.GetKind() == "Cluster" && text(o, "spec", "topology", "version") != "" && text(o, "spec", "controlPlaneRef", "name") == ""
}
