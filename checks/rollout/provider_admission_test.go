package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// provided is a Cluster with a class whose pools have templates of a provider.
func provided(kind, spec string) []string {
	text := strings.ReplaceAll(strings.Join([]string{sample.Cluster{}.YAML(), sample.Classes}, "---\n"), "DockerMachineTemplate", kind)
	i := strings.LastIndex(text, "kind: "+kind)
	return documents(text[:i] + textedit.First(text[i:], "spec: {}", "spec: "+spec))
}

func TestTemplatesThatProvidersSeal(t *testing.T) {
	const aws, openstack = "AWSMachineTemplate", "OpenStackMachineTemplate"
	for name, v := range map[string]struct {
		kind, old, new string
		rolls          Answer
		rule           string
	}{
		"another value":          {aws, "{instanceType: a}", "{instanceType: b}", Refused, rules.RefusedID},
		"a new field":            {aws, "{instanceType: a}", "{instanceType: a, sshKeyName: b}", Refused, rules.RefusedID},
		"perhaps the default":    {aws, "{}", "{hostAffinity: default}", Unknown, "rollout/template-edited-in-place"},
		"another default":        {aws, "{hostAffinity: default}", "{hostAffinity: host}", Refused, rules.RefusedID},
		"the one that is open":   {openstack, "{ports: [{allowedAddressPairs: [{ipAddress: a}]}]}", "{ports: [{allowedAddressPairs: [{ipAddress: b}]}]}", Unknown, "rollout/template-edited-in-place"},
		"an exception":           {aws, "{}", "{instanceMetadataOptions: {httpTokens: required}}", Yes, "rollout/all-pools-at-once"},
		"perhaps a pointer":      {"KubevirtMachineTemplate", "{}", "{infraClusterSecretRef: {}}", Yes, "rollout/template-edited-in-place"},
		"one that can be edited": {"Metal3MachineTemplate", "{image: {url: a}}", "{image: {url: b}}", Yes, "rollout/all-pools-at-once"},
		"one that nobody knows":  {"OtherMachineTemplate", "{a: b}", "{a: c}", Yes, "rollout/template-edited-in-place"},
	} {
		t.Run(name, func(t *testing.T) {
			list, result := evaluate(t, provided(v.kind, v.new), provided(v.kind, v.old))
			require.Len(t, list, 3)
			assert.Equal(t, v.rolls, list[1].Rolls)
			require.NotEmpty(t, result.Findings)
			assert.Equal(t, v.rule, result.Findings[0].Rule)
			assert.Equal(t, v.rolls == Unknown, lacks(result))
		})
	}
	older := documents(strings.ReplaceAll(strings.Join(provided(aws, "{instanceType: a}"), "---\n"), "infrastructure.cluster.x-k8s.io/v1beta2", "infrastructure.cluster.x-k8s.io/v1beta1"))
	list, _ := evaluate(t, provided(aws, "{instanceType: b}"), older)
	assert.Equal(t, Unknown, list[1].Rolls, "the field may have had another name")
	raised := provided(aws, "{hostAffinity: host}")
	raised[0] = sample.Cluster{Version: "v1.32.4"}.YAML()
	list, _ = evaluate(t, raised, provided(aws, "{}"))
	assert.Equal(t, Yes, list[1].Rolls, "the version replaces the machines whatever becomes of the template")
}

// What a cluster added to a manifest stays when that is applied again.
func TestFieldsThatServersFillIn(t *testing.T) {
	const written = `{"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta2", "spec": {"template": {"spec": {"instanceType": "a", "volumes": [{"size": 1}]}}}}`
	const owned = `[{operation: Apply, apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:instanceType": {}, "f:volumes": {}}}}}}]`
	for record, rolls := range map[string]Answer{
		"annotations: {kubectl.kubernetes.io/last-applied-configuration: '" + written + "'}": No,
		"managedFields: " + owned: No,
		"labels: {}":              Yes, // as far as anybody can tell, the field was written
	} {
		base := provided("OtherMachineTemplate", "{instanceType: a, hostAffinity: default, volumes: [{size: 1}]}")
		last := len(base) - 1
		for i := range base {
			if strings.Contains(base[i], "hostAffinity") {
				last = i
			}
		}
		base[last] = strings.Replace(base[last], "metadata:\n", "metadata:\n  resourceVersion: \"1\"\n  "+record+"\n", 1)
		manifest := provided("OtherMachineTemplate", "{instanceType: a, volumes: [{size: 1}]}")
		list, _ := evaluate(t, manifest, base)
		assert.Equal(t, rolls, list[1].Rolls, record)
		list, _ = evaluate(t, provided("OtherMachineTemplate", "{volumes: [{size: 1}]}"), base)
		assert.Equal(t, Yes, list[1].Rolls, "what was written is taken away")
	}
}

func TestPossibleRefusalOfGeneratedObject(t *testing.T) {
	withVPC := func(vpc string) []string {
		text := strings.ReplaceAll(sample.Cluster{}.YAML()+"---\n"+sample.Classes, "DockerClusterTemplate", "AWSClusterTemplate")
		text = strings.Replace(text, "  patches:\n", `  patches:
  - name: vpc
    definitions:
    - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, matchResources: {infrastructureCluster: true}}
      jsonPatches: [{op: add, path: /spec/template/spec/network, value: {vpc: `+vpc+`}}]
`, 1)
		return documents(text)
	}
	for _, test := range []struct{ name, old, new, wantRule string }{
		{name: "the controller may have stored another ID", old: "{}", new: "{id: vpc-a}", wantRule: "admission/may-be-refused"},
		{name: "the ID changes", old: "{id: vpc-a}", new: "{id: vpc-b}", wantRule: "admission/generated-refused"},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, result := evaluate(t, withVPC(test.new), withVPC(test.old))
			require.Len(t, result.Findings, 1)
			assert.Equal(t, test.wantRule, result.Findings[0].Rule)
			assert.Contains(t, result.Findings[0].Message, "spec.network.vpc.id")
		})
	}
}

// Azure accepts the edit of the template, but the topology controller then fails to update the control plane.
func TestRefusalThatOnlyTheGeneratedObjectGets(t *testing.T) {
	withAddons := func(addons string) []string {
		return documents(`apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: aks, namespace: default}
spec: {topology: {classRef: {name: aks}, version: v1.33.4}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: aks, namespace: default}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureManagedClusterTemplate, name: aks}}
  controlPlane: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureManagedControlPlaneTemplate, name: aks}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedClusterTemplate
metadata: {name: aks, namespace: default}
spec: {template: {}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureManagedControlPlaneTemplate
metadata: {name: aks, namespace: default}
spec: {template: {spec: {location: westeurope, addonProfiles: [` + addons + `]}}}
`)
	}
	_, result := evaluate(t, withAddons(""), withAddons("{name: azurepolicy, enabled: true}"))
	require.Len(t, result.Findings, 1)
	assert.Equal(t, "admission/generated-refused", result.Findings[0].Rule)
	assert.Contains(t, result.Findings[0].Message, "spec.addonProfiles")
}

// Only a record of ownership tells whether a manifest removes a field that the controller may have written.
func TestOmittedFieldThatControllersFillIn(t *testing.T) {
	nodeGroup := func(metadata, spec string) []string {
		return []string{"apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: AWSManagedMachinePool\n" +
			"metadata: {name: a, namespace: default, " + metadata + "}\nspec: {" + spec + "}\n"}
	}
	applied := func(fields string) string {
		return "managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, fieldsV1: {'f:spec': {" + fields + "}}}]"
	}
	for _, test := range []struct {
		name, ownership string
		wantRefusals    int
	}{
		{name: "the dump has no record"},
		{name: "the controller wrote it", ownership: applied("'f:diskSize': {}")},
		{name: "the manifest had it", ownership: applied("'f:diskSize': {}, 'f:roleName': {}"), wantRefusals: 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, result := evaluate(t, nodeGroup("", "diskSize: 50"), nodeGroup("resourceVersion: '1', "+test.ownership, "diskSize: 50, roleName: nodes"))
			assert.Len(t, result.Findings, test.wantRefusals)
			for _, f := range result.Findings {
				assert.Equal(t, rules.RefusedID, f.Rule)
			}
		})
	}
}
