package check

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// kindDefinition writes a CRD or a Crossplane definition. Properties are those of the spec.
func kindDefinition(kind, plural, group, instance, properties string) string {
	apiGroup := "apiextensions.k8s.io"
	if kind != "CustomResourceDefinition" {
		apiGroup = "apiextensions.crossplane.io"
	}
	return fmt.Sprintf(`apiVersion: %s/v1
kind: %s
metadata:
  name: %s.%s
spec:
  group: %[4]s
  names: {kind: %s, plural: %[3]s}
  versions:
  - name: v1
    schema: {openAPIV3Schema: {properties: {spec: {properties: {%[6]s}}}}}
`, apiGroup, kind, plural, group, instance, properties)
}

func workersXRD(properties string) edits {
	return edits{"apis/workers.yaml": kindDefinition("CompositeResourceDefinition", "xworkers", "example.com", "XWorkers", properties)}
}

func workersCRD(properties string) edits {
	return edits{"apis/workers.yaml": kindDefinition("CustomResourceDefinition", "xworkers", "example.com", "XWorkers", properties)}
}

func kustomizationsCRD(properties string) edits {
	return edits{"apis/flux.yaml": kindDefinition("CustomResourceDefinition", "kustomizations", "kustomize.toolkit.fluxcd.io", "Kustomization", properties)}
}

func TestADefinitionReachesItsInstances(t *testing.T) {
	const (
		small = "size: {default: small}, version: {default: v1.32.0}"
		large = "size: {default: large}, version: {default: v1.32.0}"
		newer = "size: {default: small}, version: {default: v1.33.0}"
	)
	fleet := fluxFleet.and(edits{
		"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "apis.yaml", "sites.yaml"),
		"hub/apis.yaml":          fluxUnit("apis", "./apis", ""),
		"hub/sites.yaml":         fluxUnit("sites", "./sites", ""),
		"apis/account.yaml":      account,
		"sites/shop.yaml":        "apiVersion: example.com/v1\nkind: XWorkers\nmetadata: {name: shop}\nspec: {version: v1.32.0}\n",
	})
	composed := edits{"apis/composition.yaml": `apiVersion: apiextensions.crossplane.io/v1
kind: Composition
metadata: {name: workers}
spec:
  compositeTypeRef: {apiVersion: example.com/v1, kind: XWorkers}
  resources: [{base: {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, metadata: {name: a}, spec: {clusterName: a}}}]
`}
	inHouse := edits{".rollout-pin.yaml": "machineKinds: [XWorkers.example.com]\n"}
	noInstance := edits{"sites/shop.yaml": "{apiVersion: v1, kind: ServiceAccount, metadata: {name: other}}\n"}
	withoutWorkers := edits{"apis/workers.yaml": ""}

	for name, c := range map[string]struct {
		before, change edits
		// fails is a part of the report, or empty if the change passes.
		fails string
	}{
		"a composite is deleted":        {composed.and(workersXRD(small)), withoutWorkers, "XWorkers default/shop"},
		"composites outside of git":     {composed.and(workersXRD(small)).and(noInstance), withoutWorkers, "every object of its kind in the cluster"},
		"a composite without pools":     {workersXRD(small), withoutWorkers, ""},
		"a default of a composite":      {composed.and(workersXRD(small)), workersXRD(large), "the default of spec.size changes for XWorkers shop"},
		"a default outside of git":      {composed.and(workersXRD(small)).and(noInstance), workersXRD(large), "the objects in the cluster"},
		"a default that is overridden":  {composed.and(workersXRD(small)), workersXRD(newer), ""},
		"a new field without a default": {composed.and(workersXRD(small)), workersXRD(small + ", zone: {type: string}"), ""},
		"an in-house kind is deleted":   {inHouse.and(workersCRD(small)), withoutWorkers, "XWorkers default/shop"},
		"a default of an in-house kind": {inHouse.and(workersCRD(small)), workersCRD(large), "the default of spec.size changes for XWorkers shop"},
		"a default of an add-on":        {workersCRD(small), workersCRD(large), ""},
		"the kind of units is deleted":  {kustomizationsCRD(""), edits{"apis/flux.yaml": ""}, poolGoes},
		"a default of units":            {kustomizationsCRD(""), kustomizationsCRD("targetNamespace: {default: other}"), "the default of spec.targetNamespace changes"},
		"a default in an unset map":     {kustomizationsCRD(""), kustomizationsCRD("verify: {properties: {by: {default: a}}}"), ""},
		"a default in a default map":    {kustomizationsCRD("verify: {default: {}}"), kustomizationsCRD("verify: {default: {}, properties: {by: {default: a}}}"), "the default of spec.verify.by changes"},
		"a default of their schedule":   {kustomizationsCRD(""), kustomizationsCRD("timeout: {default: 1m}"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, fleet.and(c.before))
			c.change.write(t)

			if c.fails == "" {
				gateBothWays(t, program.ExitOK, nothingRolls)
				return
			}
			assert.Contains(t, gateBothWays(t, program.ExitFindings, "an approval: "), c.fails)
		})
	}
}

func TestHelmDeletesNoCRDOfItsFolderCRDs(t *testing.T) {
	const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: apis, namespace: flux-system}
spec:
  chart: {spec: {chart: ./apis, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system}}}
`
	for file, want := range map[string]struct {
		code    int
		verdict string
	}{
		"apis/crds/flux.yaml":           {program.ExitOK, nothingRolls},
		"apis/templates/crds/flux.yaml": {program.ExitFindings, poolGoes},
	} {
		for name, change := range map[string]edits{
			"upgrade":   {file: ""},
			"uninstall": {"hub/kustomization.yaml": listing("flux-system", "pools.yaml"), "hub/apis.yaml": ""},
		} {
			t.Run(name+" "+file, func(t *testing.T) {
				enterHistory(t, fluxFleet.and(chartWith("apis", account)).and(edits{
					"hub/kustomization.yaml": listing("flux-system", "pools.yaml", "apis.yaml"),
					"hub/apis.yaml":          release,
					file:                     kustomizationsCRD("")["apis/flux.yaml"],
				}))
				change.write(t)
				gateBothWays(t, want.code, want.verdict)
			})
		}
	}
}
