package pools

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const infraTemplates = `---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: workers, namespace: default}
spec: {template: {spec: {customImage: node:1, bootstrapTimeout: 5m}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: workers-2, namespace: default}
spec: {template: {spec: {customImage: node:2, bootstrapTimeout: 5m}}}
`

func TestCauseNamesFieldEditorAndContents(t *testing.T) {
	managed := `managedFields: [
  {manager: argocd-controller, time: "2026-09-20T09:12:00Z", fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:infrastructureRef": {"f:name": {}}}}}}},
  {manager: manager, subresource: status, time: "2026-09-20T10:00:00Z", fieldsV1: {"f:spec": {}}},
  {manager: kubectl, time: "2026-09-20T10:00:00Z", fieldsV1: {"f:metadata": {}}}], `
	p := explained(t, samplePool+infraTemplates, "{name: md-0, namespace: default, ", "{name: md-0, namespace: default, "+managed,
		"name: workers}}}\nstatus: {replicas: 2}", "name: workers-2}}}\nstatus: {replicas: 2}")
	require.Equal(t, WillRoll, p.State)
	require.Len(t, p.Why, 1)
	why := p.Why[0]
	assert.Equal(t, "spec.template.spec.infrastructureRef.name workers -> workers-2", why.String())
	assert.Equal(t, &Editor{Manager: "argocd-controller", At: "2026-09-20T09:12:00Z"}, why.By)
	assert.Equal(t, []string{"spec.template.spec.customImage"}, why.Via)
	assert.NotZero(t, why.Line)
}

func TestBootstrapContentIsNotShown(t *testing.T) {
	p := explained(t, sampleControlPlane, "kubeadmConfigSpec: {", "kubeadmConfigSpec: {preKubeadmCommands: [login hunter2], files: [{path: /a, content: hunter2}], ",
		"observedGeneration: 2", "observedGeneration: 1", "spec: {clusterConfiguration", "spec: {preKubeadmCommands: [login hunter3], clusterConfiguration")
	require.Len(t, p.Why, 2)
	for _, c := range p.Why {
		assert.NotContains(t, c.From+c.To, "hunter")
	}
}

func TestMachinePools(t *testing.T) {
	const sample = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: md-0, namespace: default}
spec: {clusterName: shop, replicas: 3, template: {spec: {version: v1.33.1}}}
status: {replicas: 3, availableReplicas: 3, conditions: [{type: Paused, status: "False"}], versions: [{version: v1.32.1, replicas: 1}, {version: v1.33.1+eks, replicas: 2}]}
`
	assert.Equal(t, "RollingOut spec.template.spec.version", summary(explained(t, sample)))
	assert.Equal(t, "Settled", summary(explained(t, sample, "v1.32.1", "v1.33.1")))
	assert.Equal(t, "WillRoll spec.template.spec.version", summary(explained(t, sample, "template: {spec: {version: v1.33.1", "template: {spec: {version: v1.34.0")))
	assert.Equal(t, "Undetermined ?pool-machines", summary(explained(t, sample, "versions:", "others:")))
}

func TestOlderAPIVersion(t *testing.T) {
	p := explained(t, samplePool, "cluster.x-k8s.io/v1beta2", "cluster.x-k8s.io/v1beta1", "rollout: {strategy: {type: RollingUpdate}}", "strategy: {type: OnDelete}",
		"apiGroup: bootstrap.cluster.x-k8s.io", "apiVersion: bootstrap.cluster.x-k8s.io/v1beta1", "apiGroup: infrastructure.cluster.x-k8s.io", "apiVersion: infrastructure.cluster.x-k8s.io/v1beta1")
	assert.Equal(t, "Waiting "+byVersion+" OnDelete", summary(p))
	assert.Equal(t, 2, *p.Rollout.Available)
}

func TestManagedControlPlanes(t *testing.T) {
	const sample = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: cp, namespace: default}
spec: {version: v1.33}
status: {version: v1.33.4}
`
	assert.Equal(t, "Settled", summary(explained(t, sample)))
	assert.Equal(t, "RollingOut spec.version", summary(explained(t, sample, "v1.33.4", "v1.32.9")))
	assert.Equal(t, "Undetermined ?pool-machines", summary(explained(t, sample, "status: {version: v1.33.4}", "status: {}")))
}

func TestAppliedFrom(t *testing.T) {
	const pool, cluster = "{name: md-0, namespace: default, ", "{name: shop, namespace: default, "
	tracked := func(object string) string {
		return "annotations: {argocd.argoproj.io/tracking-id: \"" + object + "\"}, "
	}
	for name, test := range map[string]struct {
		changes []string
		want    string
	}{
		"nothing":             {nil, ""},
		"argo":                {[]string{pool, pool + tracked("shop:cluster.x-k8s.io/MachineDeployment:default/md-0")}, "from Argo CD application shop"},
		"argo, copied":        {[]string{pool, pool + tracked("shop:cluster.x-k8s.io/Cluster:default/shop")}, ""},
		"argo of the Cluster": {[]string{cluster, cluster + tracked("argocd_shop:cluster.x-k8s.io/Cluster:default/shop")}, "from Argo CD application argocd/shop"},
		"flux":                {[]string{pool, pool + "annotations: {rollout-pin.dev/revision: 4f2c}, labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: flux-system}, "}, "from Flux Kustomization flux-system/apps at revision 4f2c"},
		"revision alone":      {[]string{cluster, cluster + "annotations: {rollout-pin.dev/revision: 4f2c}, "}, "at revision 4f2c"},
	} {
		t.Run(name, func(t *testing.T) {
			got := ""
			if a := explained(t, samplePool, test.changes...).Applied; a != nil {
				got = a.String()
			}
			assert.Equal(t, test.want, got)
		})
	}
}

// TestCauseInOlderAPIVersion: the engine names fields as the newer API version does.
func TestCauseInOlderAPIVersion(t *testing.T) {
	p := explained(t, oldPlane, "kind: DockerMachineTemplate, name: cp}}", "kind: DockerMachineTemplate, name: cp-2}}",
		"generation: 1}", `generation: 1, managedFields: [{manager: argocd-controller, time: "2026-09-20T09:12:00Z", fieldsV1: {"f:spec": {"f:machineTemplate": {"f:infrastructureRef": {}}}}}]}`)
	require.Len(t, p.Why, 1)
	assert.Equal(t, "spec.machineTemplate.spec.infrastructureRef.name cp -> cp-2", p.Why[0].String())
	assert.Equal(t, &Editor{Manager: "argocd-controller", At: "2026-09-20T09:12:00Z"}, p.Why[0].By)
	assert.Equal(t, 7, p.Why[0].Line)
}

// TestCauseOfATopology: the topology controller writes the pool, somebody else asked.
func TestCauseOfATopology(t *testing.T) {
	cluster := `managedFields: [{manager: argocd-controller, time: "2026-09-20T09:12:00Z", fieldsV1: {"f:spec": {"f:topology": {"f:version": {}}}}}], resourceVersion: "1"}
spec: {topology: {version: v1.33.1}}`
	pool := `managedFields: [{manager: capi-topology, time: "2026-09-20T09:31:00Z", fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:version": {}}}}}}], resourceVersion: "1"}
spec:
  clusterName: shop
  replicas: 2`
	p := explained(t, samplePool, "resourceVersion: \"1\"}\nspec: {paused: false}", cluster, "resourceVersion: \"1\"}\nspec:\n  clusterName: shop\n  replicas: 2", pool)
	require.Len(t, p.Why, 1)
	assert.Equal(t, &Editor{Manager: "capi-topology", At: "2026-09-20T09:31:00Z"}, p.Why[0].By)
	assert.Equal(t, &Editor{Manager: "argocd-controller", At: "2026-09-20T09:12:00Z"}, p.Why[0].AskedBy)
}
