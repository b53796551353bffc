package kinds

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func object(t *testing.T, text string) *model.Object {
	t.Helper()
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &document))
	return model.NewObject(document.Content[0], model.Origin{})
}

func TestRoleOf(t *testing.T) {
	const infrastructure = "infrastructure." + wellknown.ClusterAPIGroup
	for _, c := range []struct {
		group, kind string
		want        Role
	}{
		{wellknown.ClusterAPIGroup, "Cluster", Cluster},
		{wellknown.HyperShiftGroup, "HostedCluster", Cluster},
		{wellknown.ClusterAPIGroup, "ClusterClass", Class},
		{wellknown.HyperShiftGroup, "NodePool", Pool},
		{wellknown.ClusterAPIGroup, "MachinePool", Pool},
		{wellknown.ClusterAPIGroup, "MachineSet", Machine},
		{"controlplane." + wellknown.ClusterAPIGroup, "TalosControlPlane", ControlPlane},
		{infrastructure, "AzureManagedControlPlane", ControlPlane},
		{"vmware." + infrastructure, "VSphereClusterTemplate", Template},
		{"bootstrap." + wellknown.ClusterAPIGroup, "KubeadmConfig", BootstrapConfig},
		{infrastructure, "AzureCluster", InfrastructureCluster},
		{infrastructure, "AWSMachinePool", InfrastructurePool},
		{infrastructure, "AWSClusterRoleIdentity", Auxiliary},
		{infrastructure, "Metal3RemediationTemplate", Auxiliary},
		{"addons." + wellknown.ClusterAPIGroup, "ClusterResourceSet", Auxiliary},
		{infrastructure, "HetznerBareMetalHost", Unclassified},
		{"apps.cozystack.io", "Kubernetes", Product},
		{"apps.cozystack.io", "Postgres", Unrelated},
		{"karpenter.sh", "NodePool", NodeManager},
		{"eks.aws.upbound.io", "NodeGroup", NodeManager},
		{"s3.aws.upbound.io", "Bucket", Unrelated},
		{"postgresql.cnpg.io", "Cluster", Unrelated},
		{"multicluster.x-k8s.io", "ServiceExport", Unrelated},
	} {
		require.Equal(t, c.want, RoleOf(model.GroupKind{Group: c.group, Kind: c.kind}), "%s.%s", c.kind, c.group)
	}
}

func TestEmbeds(t *testing.T) {
	const pool = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, spec: {replicas: 1}}`
	for text, want := range map[string]bool{
		`{kind: Template, objects: [` + pool + `]}`:                                                                                       true,
		`{kind: ConfigMap, data: {pool: "` + pool + `"}}`:                                                                                 true,
		`{kind: Job, metadata: {annotations: {applied: "` + pool + `"}}}`:                                                                 false,
		`{kind: CustomResourceDefinition, spec: {example: ` + pool + `}}`:                                                                 false,
		`{kind: ClusterRole, rules: [{apiGroups: [cluster.x-k8s.io], resources: [machines]}]}`:                                            false,
		`{kind: Backup, spec: {target: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: a}}}`:                                  false,
		`{kind: Policy, spec: {of: {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineHealthCheck, spec: {maxAge: 1}}}}`:                 false,
		`{kind: ConfigMap, data: {a: "items:\n- kind: Cluster\n{{ if .a }}\n  apiVersion: cluster.x-k8s.io/v1beta2\n  spec:\n    a: b"}}`: true,
		`{kind: ConfigMap, data: {a: "spec:\n  refs:\n  - apiVersion: cluster.x-k8s.io/v1beta2\n    kind: Cluster\n  - spec: {}"}}`:       false,
	} {
		require.Equal(t, want, EmbedsMachineManifest(object(t, text)), text)
	}
}

func TestLinks(t *testing.T) {
	for text, want := range map[string][]Link{
		`{inputsFrom: [{selector: {matchLabels: {a: b}}}], dependsOn: [{kind: HelmRelease, name: a}]}`: {{Kind: "ResourceSetInputProvider"}},
		`{helm: {valuesFrom: [{configMapKeyRef: {name: a}}]}}`:                                         {{Kind: "ConfigMap", Name: "a"}},
		`{pools: [{machineConfigRef: {kind: VMConfig, name: w}}]}`:                                     {{Kind: "VMConfig", Name: "w"}},
		`{compositeTypeRef: {apiVersion: example.com/v1, kind: XFarm}}`:                                {{Group: "example.com"}},
		`{schema: {kind: Farm}}`: {{Group: "kro.run", Kind: "Farm"}},
	} {
		require.Equal(t, want, Links(object(t, text).Value), text)
	}
}
