package check

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const installersAndPolicy = `
---
apiVersion: packaging.carvel.dev/v1alpha1
kind: PackageInstall
metadata: {name: dns, namespace: metal}
spec: {packageRef: {refName: dns.example.com, versionSelection: {constraints: 1.4.0}}}
---
apiVersion: kappctrl.k14s.io/v1alpha1
kind: App
metadata: {name: certs, namespace: metal}
spec: {fetch: [{imgpkgBundle: {image: "certs:1"}}]}
---
apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata: {name: site}
spec:
  schema: {apiVersion: v1alpha1, kind: Site}
  resources:
  - id: release
    template: {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: site}, spec: {chart: {spec: {chart: site}}}}
---
apiVersion: kro.run/v1alpha1
kind: Site
metadata: {name: east, namespace: metal}
spec: {size: small}
---
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata: {name: zones}
spec:
  rules:
  - name: zone
    match: {any: [{resources: {kinds: [MachineDeployment]}}]}
    mutate: {patchStrategicMerge: {spec: {template: {spec: {failureDomain: a}}}}}
`

// The role of a preflight's Job may read none of these kinds.
func TestUnchangedInstallersAndPoliciesPassAgainstACluster(t *testing.T) {
	t.Chdir(t.TempDir())
	edits{"new.yaml": metal3Pool + installersAndPolicy}.write(t)
	otherKinds := []fakekube.Kind{
		{Group: "packaging.carvel.dev", Version: "v1alpha1", Resource: "packageinstalls", Kind: "PackageInstall"},
		{Group: "kappctrl.k14s.io", Version: "v1alpha1", Resource: "apps", Kind: "App"},
		{Group: "kro.run", Version: "v1alpha1", Resource: "resourcegraphdefinitions", Kind: "ResourceGraphDefinition"},
		{Group: "kro.run", Version: "v1alpha1", Resource: "sites", Kind: "Site"},
		{Group: "kyverno.io", Version: "v1", Resource: "clusterpolicies", Kind: "ClusterPolicy"},
	}

	for name, mayRead := range map[string]bool{"the role may read them": true, "the role may not": false} {
		t.Run(name, func(t *testing.T) {
			s := fakekube.New(t)
			s.Kinds = append(s.Kinds, otherKinds...)
			s.Kinds = append(s.Kinds, fakekube.Kind{Group: "infrastructure.cluster.x-k8s.io", Version: "v1beta1", Resource: "metal3machinetemplates", Kind: "Metal3MachineTemplate"})
			s.Add(t, metal3Pool+installersAndPolicy)
			s.Fail = func(resource, _ string, _ *http.Request) int {
				if !mayRead && slices.ContainsFunc(otherKinds, func(k fakekube.Kind) bool { return k.Resource == resource }) {
					return http.StatusForbidden
				}
				return 0
			}

			got := program.RunLive(t, s.Kubeconfig(t, "", "east"), "check", "-f", "new.yaml", "--base", "live", "--require-approval")
			assert.Equal(t, program.ExitOK, got.Code, got)
		})
	}
}
