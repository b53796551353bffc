package check

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	poolWithoutNamespace = `apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: workers}
spec: {clusterName: hub, replicas: 3, template: {spec: {clusterName: hub, version: v1.33.1}}}
`
	namespacesApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: namespaces, namespace: argocd}
spec:
  source: {repoURL: "https://git.example.com/fleet", path: namespaces}
  destination: {server: "https://kubernetes.default.svc"}
  syncPolicy: {automated: {prune: true}}
`
)

func setForEachCluster(name, source, namespace string) string {
	return fmt.Sprintf(`apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: %[1]s, namespace: argocd}
spec:
  goTemplate: true
  generators: [{clusters: {}}]
  template:
    metadata: {name: "{{.name}}-%[1]s"}
    spec:
      source: {%[2]s}
      destination: {server: "{{.server}}", namespace: %[3]q}
      syncPolicy: {automated: {prune: true}}
`, name, source, namespace)
}

func TestPrunedNamespaceOfGeneratedPools(t *testing.T) {
	const (
		inGit     = `repoURL: "https://git.example.com/fleet", `
		folder    = inGit + `path: "pools/{{.name}}"`
		chart     = inGit + `path: chart, helm: {valueFiles: ["../values/site-{{.name}}.yaml"]}`
		namespace = "-- namespaces/%[1]s.yaml --\napiVersion: v1\nkind: Namespace\nmetadata: {name: %[1]s}\n"
		files     = "-- pools/hub/pool.yaml --\n" + poolWithoutNamespace + "-- agent/all.yaml --\n" + addOnWorkload +
			"-- chart/Chart.yaml --\n{apiVersion: v2, name: pool, version: 1.0.0}\n-- values/site-hub.yaml --\nsize: 3\n" +
			"-- overlay/kustomization.yaml --\nresources: [pool.yaml]\n-- overlay/pool.yaml --\n" + poolWithoutNamespace +
			"-- chart/templates/pool.yaml --\n" + poolWithoutNamespace
	)
	deliverers := map[string]string{"Application": namespacesApplication, "set": setForEachCluster("namespaces", inGit+"path: namespaces", "argocd")}
	// Git has two Namespaces: wantProtected, or else "hub", and "web", which may be removed unless it matches too.
	for _, tc := range []struct{ name, source, destination, wantProtected string }{
		{"a literal name", folder, "fleet", "fleet"},
		{"a prefix", folder, "machines-{{.name}}", "machines-hub"},
		{"the name of the folder", folder, "{{ .nameNormalized }}", "hub"},
		{"a shortened name", folder, "{{ .name | lower | trunc 63 }}", "hub"},
		{"a label", inGit + `path: "pools/{{.metadata.labels.site}}"`, "{{.metadata.labels.site}}", "hub"},
		{"two parameters", folder, "{{.name}}-{{.metadata.labels.stage}}", "hub-prod"},
		{"an unknown revision", folder + `, targetRevision: "{{.metadata.labels.branch}}"`, "{{.name}}", "hub"},
		{"an option of kustomize", inGit + "path: overlay, kustomize: {namespace: fleet}", "argocd", "fleet"},
		{"a chart", chart, "fleet", "fleet"},
		{"the name of a values file", chart, "{{.name}}", "hub"},
		{"a missing chart", `repoURL: "https://charts.example.com", chart: pool, targetRevision: 1.0.0`, "fleet", "fleet"},
		{"an add-on", inGit + "path: agent", "hub", ""},
	} {
		first := cmp.Or(tc.wantProtected, "hub")
		for kind, deliverer := range deliverers {
			for _, removed := range []string{first, "web"} {
				t.Run(tc.name+"/"+kind+" prunes "+removed, func(t *testing.T) {
					t.Chdir(t.TempDir())
					fixture.Unpack(t, ".", files+fmt.Sprintf(namespace, first)+fmt.Sprintf(namespace, "web")+
						"-- apps/all.yaml --\n"+deliverer+"---\n"+setForEachCluster("pools", tc.source, tc.destination))
					fixture.CommitOnMain(t, ".")
					require.NoError(t, os.Remove("namespaces/"+removed+".yaml"))
					const flags = " -f . --base-ref main --changed-only --source https://git.example.com/fleet=."

					got := program.RunPiped(t, "", "check --require-approval"+flags)
					if removed == tc.wantProtected || strings.HasPrefix(tc.destination, "{{") && !strings.Contains(tc.destination, "}}-") {
						require.Equal(t, program.ExitFindings, got.Code, got)
						program.RunPiped(t, "", "approve --reason reviewed"+flags)
						got = program.RunPiped(t, "", "check --require-approval"+flags)
					}
					assert.Equal(t, program.ExitOK, got.Code, got)
				})
			}
		}
	}
}

func TestSyntaxErrorInAManifestNamedLikeAFleetBundle(t *testing.T) {
	for _, name := range []string{"root.yaml", "fleet.yaml", "fleet.yml"} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			manifest := "-- sync/" + name + " --\n" + namespacesApplication
			fixture.Unpack(t, ".", manifest+"-- namespaces/pool.yaml --\n"+poolWithoutNamespace)
			fixture.CommitOnMain(t, ".")
			fixture.Unpack(t, ".", strings.Replace(manifest, "true}}", "true}", 1))

			got := program.RunPiped(t, "", "check -f . --base-ref main --changed-only --require-approval")

			assert.Equal(t, 2, got.Code, got)
			assert.Regexp(t, "sync/"+name+`:\d+`, got.Stderr)
		})
	}
}
