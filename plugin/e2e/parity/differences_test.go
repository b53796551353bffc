package parity

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file has each difference between a cluster and a file that is intended, with its reason.

// withoutSecretData removes what `explain` does not read from a cluster: it lists Secrets as metadata, unless
// the user passes --payloads.
func withoutSecretData(objects []*object) []*object {
	for _, o := range objects {
		if o.GetKind() == "Secret" {
			o.Object = map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": o.Object["metadata"]}
		}
	}
	return objects
}

const spareName = "spare-item"

// withProofOfAbsence adds a spare item to lists. A cluster proves that an object does not exist, but a saved list
// proves that only for the namespaces of its items.
func withProofOfAbsence(objects []*object) []*object {
	namespaces := map[string][]string{}
	for _, o := range objects {
		home := "Cluster"
		if o.GetKind() == "NodePool" {
			home = "HostedCluster"
			namespaces[o.GetNamespace()+"-"+text(o, "spec", "clusterName")] = append(namespaces[o.GetNamespace()+"-"+text(o, "spec", "clusterName")], "Machine", "MachineSet", "MachineDeployment", "Secret")
		}
		if isPool(o.GetKind()) || o.GetKind() == "Cluster" || o.GetKind() == "MachineSet" {
			namespaces[o.GetNamespace()] = append(namespaces[o.GetNamespace()], "Machine", "MachineSet", "MachineDeployment", "Secret", home)
		}
	}
	for _, kind := range servedKinds(objects) {
		for namespace, kinds := range namespaces {
			if slices.Contains(kinds, kind.Kind) && !strings.HasSuffix(kind.Group, "cattle.io") {
				objects = append(objects, newObject(kind, namespace, spareName))
			}
		}
	}
	return objects
}

// holdsCredentials reports whether explain-no-secrets.yaml omits a kind on purpose.
func holdsCredentials(kind schema.GroupVersionKind) bool {
	return kind.Kind == "Secret" || kind.Kind == "TalosConfig"
}

func asksForCredentials(r *http.Request) bool {
	return strings.Contains(r.URL.Path, "/secrets") || strings.Contains(r.URL.Path, "/talosconfigs")
}

// furtherGroups returns the rules that a user must add to our roles.
func furtherGroups(objects []*object, verbs ...string) []rbacv1.PolicyRule {
	groups := lists.Filter(lists.SortedUnique(lists.Map(objects, func(o *object) string { return kindOf(o).Group })), func(group string) bool {
		return strings.HasSuffix(group, ".cattle.io")
	})
	return lists.Map(groups, func(group string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{group}, Resources: []string{"*"}, Verbs: verbs}
	})
}

// listsOfCheckOnly let `check` run under a preflight's role. The preflight itself gets these objects by name.
var listsOfCheckOnly = []rbacv1.PolicyRule{{
	APIGroups: []string{"kustomize.toolkit.fluxcd.io", "helm.toolkit.fluxcd.io", "argoproj.io"}, Resources: []string{"*"}, Verbs: []string{"list"},
}}

func assertSameAnswer(t *testing.T, _ trial, fromFile, live answer) {
	if fromFile.code != live.code || !slices.Equal(fromFile.results, live.results) {
		minus := func(a, b []string) []string {
			return lists.Filter(a, func(s string) bool { return !slices.Contains(b, s) })
		}
		t.Errorf("DIFF exit %d became %d; only the file gives %q %q; only the cluster gives %q %q", fromFile.code, live.code,
			minus(fromFile.results, live.results), minus(fromFile.notes, live.notes), minus(live.results, fromFile.results), minus(live.notes, fromFile.notes))
	}
}
