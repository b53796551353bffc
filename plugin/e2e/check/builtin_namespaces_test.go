package check

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestABuiltInNamespaceIsNeverDeleted(t *testing.T) {
	const manifestWork = "apiVersion: work.open-cluster-management.io/v1\nkind: ManifestWork\nmetadata: {name: team, namespace: hub}\nspec:\n  workload:\n    manifests:\n    - "
	for namespace, wantCode := range map[string]int{"default": 0, "kube-system": 0, "kube-public": 0, "kube-node-lease": 1, "clusters": 1} {
		fleet := edits{
			"hub/pools.yaml":         fluxUnit("pools", "./pools", ""),
			"argocd/sites.yaml":      siteSet,
			"sites/hub/account.yaml": account,
			"pools/pool.yaml":        textedit.First(sitePool, "namespace: clusters", "namespace: "+namespace),
		}
		for name, removed := range map[string]struct{ file, text string }{
			"pruned":                  {"pools/namespace.yaml", namespaceWith("name: " + namespace)},
			"under a computed name":   {"pools/namespace.yaml", namespaceWith("name: '${TEAM}'")},
			"embedded":                {"pools/work.yaml", manifestWork + namespaceWith("name: "+namespace)},
			"in a generator's folder": {"sites/hub/namespace.yaml", namespaceWith("name: " + namespace)},
		} {
			t.Run(namespace+" "+name, func(t *testing.T) {
				enterHistory(t, fleet.and(edits{removed.file: removed.text}))
				edits{removed.file: ""}.write(t)
				want := nothingRolls
				if wantCode != 0 {
					want = "Namespace"
				}
				gateBothWays(t, wantCode, want)
			})
		}
	}
}
