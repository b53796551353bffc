package provider

import (
	"cmp"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// admissionRows are "ANSWER FIELDS" by kind, with the two sides of an edit written as <old|new>. The answer
// is refused, doubted or accepted. The object is fleet/own, and these keys are not part of its spec:
//
//	api               its API version
//	base              what the old object is: a manifest (the default), a dump, trimmed or generated
//	status, metadata  these sections of the object
//	templateMetadata  spec.template.metadata
var admissionRows = map[string][]string{
	"AWSCluster": {
		"refused controlPlaneLoadBalancer: {<|name: a>}", "refused controlPlaneLoadBalancer: {<name: a|>}",
		"refused controlPlaneLoadBalancer: {<|targetGroupIPType: ipv4>}",
		"refused <secondaryControlPlaneLoadBalancer: {name: a}|>", "accepted <|secondaryControlPlaneLoadBalancer: {name: a}>",

		"refused network: {vpc: {<id: a|>}}", "doubted network: {vpc: {<|id: a>}}",
		"accepted base: dump, network: {vpc: {<|id: a>}}", "accepted base: dump, network: {vpc: {<id: a|>}}",
		"refused base: trimmed, network: {vpc: {<id: a|>}}", "refused base: dump, network: {vpc: {id: <a|b>}}",

		"accepted controlPlaneEndpoint: {host: <''|a>, port: <0|6443>}", "refused controlPlaneEndpoint: {host: a, port: <443|6443>}",
		"refused controlPlaneEndpoint: {host: a, <|port: 6443>}", "accepted base: dump, <controlPlaneEndpoint: {host: a, port: 6443}|>",
		"doubted <|controlPlaneEndpoint: {host: a, port: 6443}>",
		"accepted controlPlaneLoadBalancer: {loadBalancerType: disabled}, <|controlPlaneEndpoint: {host: a, port: 6443}>",

		"refused <|bastion: {disableIngressRules: true}>", "accepted <|bastion: {disableIngressRules: true, allowedCIDRBlocks: []}>",
		"accepted bastion: {<allowedCIDRBlocks: [10.0.0.0/8]|disableIngressRules: true>}",
		"doubted base: dump, bastion: {<allowedCIDRBlocks: [0.0.0.0/0]|disableIngressRules: true>}",

		"refused metadata: {<annotations: {cluster.x-k8s.io/managed-by: a}|>}",
		"accepted base: dump, metadata: {<annotations: {cluster.x-k8s.io/managed-by: a}|>}",
	},
	"AWSManagedControlPlane": {
		"refused <|eksClusterName: other>", "refused <eksClusterName: other|>", "accepted <|eksClusterName: fleet_own>",
		"accepted metadata: {name: a.b}, <|eksClusterName: fleet_a_b>", "accepted base: dump, <eksClusterName: other|>",
		"doubted base: generated, <|eksClusterName: other>", "refused base: generated, eksClusterName: <a|b>",
		"doubted metadata: {namespace: null}, <|eksClusterName: other>", "doubted metadata: {name: '${NAME}'}, <|eksClusterName: other>",
	},
	"AWSManagedControlPlaneTemplate": {"refused version: v1.<31|30>", "refused region: <a|b>", "accepted <|logging: {audit: true}>"},
	"AWSMachinePool": {
		"doubted awsLaunchTemplate: {<|spotMarketOptions: {}>}", "accepted awsLaunchTemplate: {<|spotMarketOptions: {}, marketType: Spot>}",
		"doubted awsLaunchTemplate: {<spotMarketOptions: {}|>}", "accepted awsLaunchTemplate: {<spotMarketOptions: {}|marketType: OnDemand>}",
		"doubted awsLaunchTemplate: {<spotMarketOptions: {}, |>marketType: Spot}", "accepted awsLaunchTemplate: {spotMarketOptions: {maxPrice: <a|b>}}",
		"doubted awsLaunchTemplate: {instanceType: a, <rootVolume: {size: 50}|>}", "accepted awsLaunchTemplate: {rootVolume: {size: <50|60>}}",
	},
	"AWSManagedMachinePool": {
		"doubted awsLaunchTemplate: {<|spotMarketOptions: {}>}", "doubted <|updateConfig: {maxUnavailablePercentage: 25}>",
		"accepted <|updateConfig: {maxUnavailable: 1}>", "accepted updateConfig: {<maxUnavailable: 1|maxUnavailablePercentage: 25>}",
		"doubted base: dump, updateConfig: {<maxUnavailable: 1|maxUnavailablePercentage: 25>}",
		"accepted base: trimmed, updateConfig: {<maxUnavailable: 1|maxUnavailablePercentage: 25>}",
		"accepted updateConfig: {maxUnavailablePercentage: <25|50>}",
		"refused updateConfig: {maxUnavailable: 1<|, maxUnavailablePercentage: 25>}",
		"refused base: trimmed, updateConfig: {maxUnavailable: 1<|, maxUnavailablePercentage: 25>}",
		"refused <roleName: a|>", "doubted <|roleName: a>", "refused <|remoteAccess: {public: false}>",
		"accepted remoteAccess: {<|public: false>}", "refused <|eksNodegroupName: a>", "doubted <|subnetIDs: []>", "accepted base: dump, <|subnetIDs: []>",
		"doubted metadata: {name: " + strings.Repeat("a", 60) + "}, <|eksNodegroupName: capa_hash>",
	},
	"AWSMachineTemplate": {
		"refused <|publicIP: false>", "accepted cloudInit: {<|insecureSkipSecretsManager: false>}",
		"accepted <|instanceMetadataOptions: {httpTokens: required}>", "refused <instanceMetadataOptions: {httpTokens: required}|>",
		"accepted templateMetadata: {labels: {a: <b|c>}}",
	},
	"AWSClusterTemplate":           {"refused templateMetadata: {labels: {a: <b|c>}}", "accepted <|templateMetadata: {}>"},
	"AWSMachine":                   {"refused instanceType: <a|b>", "accepted additionalTags: {a: <b|c>}", "accepted cloudInit: {<|secretCount: 1>}"},
	"AWSFargateProfile":            {"refused selectors: [{namespace: <a|b>}]", "accepted <|profileName: fleet_own>", "doubted <|roleName: a>"},
	"AWSClusterControllerIdentity": {"refused <|allowedNamespaces: {}>"},
	"AWSClusterRoleIdentity":       {"refused <sourceIdentityRef: {name: a}|>", "accepted sourceIdentityRef: {name: <a|b>}"},
	"AWSClusterStaticIdentity":     {"refused secretRef: <a|b>"},
	"ROSANetwork":                  {"refused availabilityZones: <[a]|[a, b]>", "accepted <|availabilityZones: [a]>"},
	"ROSARoleConfig":               {"refused accountRoleConfig: {version: <a|b>}"},

	"OpenStackCluster": {
		"refused <|subnets: [{id: a}]>", "refused network: {id: <a|b>}", "refused network: <{id: a}|{filter: {name: a}}>",
		"doubted network: <{filter: {name: a}}|{id: a}>",
		"accepted status: {network: {id: a}}, network: <{filter: {name: a}}|{id: a}>",
		"refused status: {network: {id: b}}, network: <{filter: {name: a}}|{id: a}>",

		"doubted network: {id: x}, subnets: [<{filter: {name: s}}|{id: a}>]", "refused subnets: [<{filter: {name: s}}|{id: a}>]",
		"accepted status: {network: {subnets: [{name: s, id: a}]}}, network: {id: x}, subnets: [<{filter: {name: s}}|{id: a}>]",
		"refused status: {network: {subnets: [{name: s, id: b}]}}, network: {id: x}, subnets: [<{filter: {name: s}}|{id: a}>]",

		"refused <|apiServer: {floatingIP: a}>", "doubted apiServer: {managedLoadBalancer: {}, <|floatingIP: a>}",
		"accepted api: v1beta1, status: {apiServerLoadBalancer: {ip: a}}, <|apiServerFloatingIP: a>",
		"accepted apiServer: {enableFloatingIP: false, <|fixedIP: a>}", "refused apiServer: {<|fixedIP: a>}",
		"accepted controlPlaneEndpoint: {host: <''|a>, port: <443|6443>}", "refused <controlPlaneEndpoint: {host: a}|>",
		"accepted <api: v1beta1, apiServerPort: 443|apiServer: {port: 443}>", "doubted <api: v1beta1,|> tags: [<a|b>]",
	},
	"OpenStackMachine":        {"refused flavor: <a|b>", "accepted identityRef: {name: <a|b>}", "refused identityRef: {name: a, <|region: b>}"},
	"OpenStackFloatingIPPool": {"refused identityRef: {region: <a|b>}"},

	"vmware.infrastructure/VSphereMachineTemplate": {"doubted api: v1beta1, failureDomain: <a|b>", "refused api: v1beta1, className: <a|b>"},
	"VSphereMachineTemplate": {
		"doubted api: v1beta1, network: {preferredAPIServerCidr: <a|b>}",
		"accepted resources: {limits: {memory: <8192Mi|8Gi>}}", "refused resources: {limits: {memory: <8Gi|8G>}}",
		"accepted <|resources: {requests: {memory: '0'}}>", "doubted api: v1beta1, failureDomain: <a|b>",
		"refused <|powerOffMode: soft>", "doubted <|powerOffMode: hard>",
		"refused resources: {limits: {memory: <'1e999999999'|'2e999999999'>}}",
	},
	"VSphereFailureDomain": {"refused topology: {datastore: <a|b>}"},
	"VSphereMachine":       {"refused numCPUs: <2|4>", "accepted network: {devices: [{networkName: <a|b>}]}", "accepted <|datacenter: '*'>"},
	"vmware.infrastructure/VSphereCluster": {
		"accepted <|network: {nsxVPC: {createSubnetSet: true}}>", "refused <network: {nsxVPC: {createSubnetSet: false}}|>",
		"refused network: {provider: a, <|nsxVPC: {createSubnetSet: false}>}",
	},

	"Metal3DataTemplate": {
		"refused networkData: {<|links: {}>}", "refused networkData: {networks: {ipv4: [{fromPoolRef: {name: a, <|kind: InClusterIPPool>}}]}}",
		"accepted networkData: {networks: {ipv4: [{fromPoolRef: {name: a, <|kind: IPPool>}}]}}",
		"accepted api: v1beta1, networkData: {networks: {ipv4: [{id: a, <|fromPoolRef: {kind: '', name: ''}>}]}}",
		"doubted api: v1beta1, networkData: {networks: {ipv4: [{fromPoolRef: {name: a, <apiGroup: ipam.metal3.io|>}}]}}",
	},
	"HCloudMachineTemplate": {"refused api: v1beta1, <|publicNetwork: {enableIPv4: true}>", "accepted api: v1beta1, publicNetwork: {<|enableIPv4: true>}"},
	"HetznerCluster": {
		"refused controlPlaneLoadBalancer: {<enableProxyProtocol: true|>}", "accepted controlPlaneLoadBalancer: {<|enableProxyProtocol: true>}",
		"refused hcloudNetwork: {enabled: true}, controlPlaneRegions: [<fsn1|ash>]", "accepted hcloudNetwork: {enabled: true}, controlPlaneRegions: [<fsn1|hel1>]",
	},
	"HetznerBareMetalHost": {"refused serverID: <1|2>", "accepted maintenanceMode: <false|true>"},
	"ProxmoxMachineTemplate": {
		"refused api: v1alpha2, checks: {<|skipCloudInitStatus: false>}", "refused api: v1alpha1, disks: {bootVolume: {sizeGb: <50|100>}}",
		"refused api: v1alpha2, templateMetadata: {<|labels: {a: b}>}",
	},
	"ProxmoxCluster": {"refused api: v1alpha1, cloneSpec: {machineSpec: {worker: {disks: {bootVolume: {sizeGb: <50|100>}}}}}"},
	"KubevirtMachineTemplate": {
		"accepted virtualMachineBootstrapCheck: {<|checkStrategy: ssh>}",
		"accepted virtualMachineTemplate: {spec: {template: {spec: {domain: {resources: {requests: {cpu: <2|'2'>}}}}}}}",
		"refused virtualMachineTemplate: {spec: {template: {spec: {domain: {resources: {requests: {cpu: <2|'3'>}}}}}}}",
		"accepted virtualMachineTemplate: {spec: {template: {spec: {domain: {memory: {guest: <8Gi|8192Mi>}}}}}}",
		"refused virtualMachineTemplate: {spec: {template: {spec: {domain: {memory: {guest: <4Gi|4096Mi>}}}}}}",
		"refused virtualMachineTemplate: {spec: {template: {spec: {domain: {devices: {<|autoattachGraphicsDevice: false>}}}}}}",
	},

	"AzureCluster": {
		"accepted <|resourceGroup: own>", "refused <|resourceGroup: other>", "refused <subscriptionID: a|>",
		"refused networkSpec: {apiServerLB: {<|idleTimeoutInMinutes: 10>}}", "accepted networkSpec: {apiServerLB: {<|name: own-public-lb>}}",
		"accepted networkSpec: {apiServerLB: {availabilityZones: <[a, b]|[b, a]>}}", "refused networkSpec: {apiServerLB: {<|availabilityZones: [a]>}}",
		"refused networkSpec: {apiServerLB: {type: Internal, <|frontendIPs: [{privateIP: 10.0.0.7}]>}}",
		"refused networkSpec: {<|controlPlaneOutboundLB: {}>}", "accepted networkSpec: {controlPlaneOutboundLB: {sku: <Basic|Standard>}}",
		"accepted networkSpec: {nodeOutboundLB: {name: <a|b>}}",
		"refused networkSpec: {nodeOutboundLB: {name: <a|b>}, subnets: [{name: s, role: node, cidrBlocks: ['2001:db8::/64']}]}",
		"accepted <|bastionSpec: {azureBastion: {}}>", "refused bastionSpec: {azureBastion: {<|enableTunneling: true>}}",
		"accepted cloudProviderConfigOverrides: {backOffs: {cloudProviderBackoffJitter: <1500m|1.5>}}",

		"refused networkSpec: {subnets: [{name: s, role: node, <|securityGroup: {name: a}>}]}",
		"accepted networkSpec: {subnets: [{name: s, role: node, <|securityGroup: {name: own-node-nsg}>}]}",
		"doubted base: generated, networkSpec: {subnets: [{name: s, role: node, <|securityGroup: {name: a}>}]}",
		"doubted networkSpec: {subnets: [{name: s, role: node, cidrBlocks: [<a|b>]}]}",
		"refused networkSpec: {vnet: {tags: {sigs.k8s.io_cluster-api-provider-azure_cluster_own: owned}}, subnets: [{name: s, role: node, cidrBlocks: [<a|b>]}]}",
		"doubted networkSpec: {subnets: [<|{name: b, role: node},> {name: a, role: node}]}",
		"accepted networkSpec: {subnets: [{name: a, role: node}<|, {name: b, role: node}>]}",
		"accepted base: dump, networkSpec: {subnets: [{name: s, role: node, <id: a, cidrBlocks: [a], natGateway: {name: a}, securityGroup: {name: own-node-nsg}|>}]}",
	},
	"AzureMachinePool": {
		"refused <|identity: SystemAssigned>", "refused <identity: SystemAssigned|>", "refused template: {subnetName: <a|b>}",
		"accepted template: {<subnetName: a|>}", "refused template: {<disableVMBootstrapExtension: false|>}",
	},
	"AzureMachineTemplate":            {"doubted <subnetName: a|>", "accepted spotVMOptions: {maxPrice: <40m|0.04>}"},
	"AzureManagedMachinePool":         {"refused <subnetName: a|>", "accepted base: dump, <subnetName: a|>", "doubted mode: <System|User>"},
	"AzureManagedMachinePoolTemplate": {"accepted <|name: own>", "refused <|name: other>"},
	"AzureManagedControlPlane": {
		"refused addonProfiles: [<{name: a, enabled: true}|>]", "accepted addonProfiles: [{name: a, enabled: <true|false>}]",
		"refused extensions: [{name: a, version: <a|b>}]", "accepted extensions: [{name: a, <|version: b>}]", "accepted extensions: [<{name: a}|>]",
		"refused extensions: [{name: a, plan: {product: <a|b>}}]", "refused aadProfile: {managed: <true|false>}",
		"refused <oidcIssuerProfile: {enabled: true}|>", "refused disableLocalAccounts: <false|true>", "accepted <|disableLocalAccounts: true>",
		"refused <securityProfile: {imageCleaner: {enabled: true}}|>", "refused autoUpgradeProfile: {<upgradeChannel: patch|>}",
		"refused <|dnsPrefix: other>", "accepted <|virtualNetwork: {name: own, cidrBlock: 10.0.0.0/8}>",
		"accepted resourceGroupName: a, location: b, <|nodeResourceGroupName: MC_a_own_b>",
		"accepted <|networkPluginMode: overlay>", "accepted <networkPluginMode: overlay|>",
		"doubted networkPluginMode: overlay, <|virtualNetwork: {cidrBlock: 10.224.0.0/12}>",
		"refused <|sshPublicKey: a>", "doubted sshPublicKey: <''|a>", "accepted base: dump, sshPublicKey: <generated|''>",
	},
	"AzureManagedControlPlaneTemplate": {"refused version: v1.30.<2|1>", "refused <|virtualNetwork: {subnet: {name: a}}>", "accepted sku: {tier: <Free|Standard>}"},
	"AzureClusterIdentity":             {"refused type: <ServicePrincipal|WorkloadIdentity>"},
}

func TestAdmission(t *testing.T) {
	for name, rows := range admissionRows {
		for _, row := range rows {
			t.Run(name+" "+row, func(t *testing.T) {
				k := kindInGroup(t, name)
				want, fields, _ := strings.Cut(row, " ")
				base := stringAt(parse(t, edit.ReplaceAllString(fields, "${1}")), "base")
				old, changed := admissionObject(t, k, edit.ReplaceAllString(fields, "${1}")), admissionObject(t, k, edit.ReplaceAllString(fields, "${2}"))
				admit := k.Admit
				switch base {
				case "dump":
					setField(old, "metadata.resourceVersion", "1")
				case "trimmed":
					admit = k.AdmitTrimmed
				case "generated":
					admit = k.AdmitGenerated
				}

				before := fmt.Sprint(old, changed)
				assert.Equal(t, want, answerOf(admit(old, changed)))
				assert.Equal(t, "accepted", answerOf(admit(changed, changed)), "unchanged")
				assert.Equal(t, before, fmt.Sprint(old, changed), "the input was modified")
			})
		}
	}
}

// kindInGroup finds a kind by its name, or by GROUP/NAME if two groups have it.
func kindInGroup(t *testing.T, name string) *Kind {
	t.Helper()
	k := kindNamed(t, name)
	if group, kind, hasGroup := strings.Cut(name, "/"); hasGroup {
		k, _ = Lookup(group+groupSuffix, kind)
	}
	require.True(t, k != nil && k.Described())
	return k
}

func admissionObject(t *testing.T, k *Kind, fields string) Object {
	t.Helper()
	spec := parse(t, fields)
	version := "v1beta2"
	if strings.HasPrefix(k.Name, "Azure") {
		version = "v1beta1"
	}
	metadata := Object{"name": "own", "namespace": "fleet"}
	written, _ := spec["metadata"].(Object)
	maps.Copy(metadata, written)

	o := Object{"apiVersion": "group/" + cmp.Or(stringAt(spec, "api"), version)}
	setField(o, "metadata", metadata)
	setField(o, "status", spec["status"])
	setField(o, templateMetadataField, spec["templateMetadata"])
	for _, key := range []string{"api", "base", "status", "metadata", "templateMetadata"} {
		delete(spec, key)
	}
	setField(o, k.root(), spec)
	return o
}

func answerOf(a Admission) string {
	switch {
	case len(a.Refusals) > 0:
		return "refused"
	case len(a.Doubts) > 0:
		return "doubted"
	}
	return "accepted"
}

func TestZeroValueIsNoEditForTheProviderButRotatesTheTemplate(t *testing.T) {
	k := kindNamed(t, "AWSMachineTemplate")
	plain := admissionObject(t, k, "instanceType: a")
	spelledOut := admissionObject(t, k, "instanceType: a, cloudInit: {insecureSkipSecretsManager: false}")

	assert.True(t, k.ReadsAlike(plain, spelledOut))
	assert.False(t, k.Equivalent(plain, spelledOut))
	assert.False(t, k.ReadsAlike(plain, admissionObject(t, k, "instanceType: a, publicIP: false")), "a pointer")
}

// Approvals store a digest of the changed values.
func TestChangedQuantityKeepsItsSpelling(t *testing.T) {
	k := kindNamed(t, "AzureManagedMachinePool")
	compare := func(from, to string) []Change {
		return k.Compare(state(t, k, "spotMaxPrice: "+from), state(t, k, "spotMaxPrice: "+to), now).Changes
	}

	assert.Empty(t, compare("40m", "0.04"))
	changes := compare("40m", "'0.05'")
	require.Len(t, changes, 1)
	assert.Equal(t, "0.05", changes[0].To)
}
