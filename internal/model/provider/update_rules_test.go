package provider

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	zoneA    = "{name: a, zone: {name: z, network: {name: net}}}"
	zoneB    = "{name: b, zone: {name: z, network: {name: net}}}"
	listener = "additionalListeners: [{port: 22, selector: {matchLabels: {role: <a|b>}}}]"
)

// updateRules are rows "ANSWER FIELDS" by "KIND VERSION". The answer is refused, doubted or accepted, and
// <old|new> marks the edit. Each object is named shop/own.
var updateRules = map[string][]string{
	"GCPCluster v1beta1": {
		"refused <|credentialsRef: {name: a}>", "refused loadBalancer: {<|internalLoadBalancer: {}>}", "accepted <|loadBalancer: {}>",
		"refused loadBalancer: {<|apiServerInstanceGroupTagOverride: ''>}", "accepted network: {name: <a|b>}",
		"refused network: {firewall: {firewallRules: [{allowed: [{IPProtocol: <TCP|ICMP>, ports: ['22']}]}]}}",
		"accepted network: {firewall: {firewallRules: [{denied: [{IPProtocol: <TCP|UDP>, ports: ['22']}]}]}}",
	},
	"GCPClusterTemplate v1beta1": {
		"refused network: {<|autoCreateSubnetworks: false>}", "accepted network: {<|mtu: 1460>}", "doubted <|network: {mtu: 1460}>",
		"refused network: {<|firewall: {defaultRulesManagement: Unmanaged}>}",
	},
	"GCPManagedClusterTemplate v1beta1": {"refused region: <a|b>", "accepted network: {<|mtu: 1460>}", "refused <|network: {mtu: 1460}>"},
	"GCPMachineTemplate v1beta1": {
		"refused <|publicIP: false>", "accepted <|preemptible: false>", "refused <|shieldedInstanceConfig: {}>",
		"accepted additionalLabels: {a: <b|c>}", "accepted <|additionalNetworkTags: [a]>", "accepted <|ipForwarding: Enabled>",
	},
	"GCPMachine v1beta1": {"refused instanceType: <a|b>", "accepted additionalLabels: {a: <b|c>}", "accepted <providerID: a|>"},
	"GCPManagedControlPlane v1beta1": {
		"refused <|clusterName: other>", "refused <clusterName: other|>", "accepted <|clusterName: shop-own>", "accepted <clusterName: shop-own|>",
		"refused <version|controlPlaneVersion>: v1.33.4", "accepted <controlPlaneVersion|version>: v1.33.4",
		"refused enableAutopilot: true, <|loggingService: none>", "accepted <|loggingService: none>", "refused <|monitoringService: other>",
	},
	"GCPManagedControlPlaneTemplate v1beta1": {"refused location: <a|b>", "accepted releaseChannel: <rapid|stable>"},
	"GCPManagedMachinePool v1beta1": {
		"refused <|maxPodsPerNode: 0>", "accepted management: {<|autoRepair: false>}",
		"refused scaling: {minCount: 1, <|enableAutoscaling: false>}", "accepted scaling: {<minCount: 1|enableAutoscaling: false>}",
		"refused scaling: {minCount: <1|4>, maxCount: 3}",
	},
	"GCPManagedMachinePoolTemplate v1beta1": {"accepted machineType: <a|b>"},

	"CloudStackMachineTemplate v1beta3": {"refused offering: {name: <a|b>}", "accepted diskOffering: {mountPath: <a|b>}", "accepted <|sshKey: ''>"},
	"CloudStackMachineTemplate v1beta2": {"doubted offering: {name: <a|b>}"},
	"CloudStackMachine v1beta3":         {"refused diskOffering: {mountPath: <a|b>}", "accepted diskOffering: {customSizeInGB: <1|2>}"},
	"CloudStackCluster v1beta3": {
		"refused controlPlaneEndpoint: {host: <a|b>, port: 1}", "refused controlPlaneEndpoint: {host: a, port: <1|2>}",
		"doubted controlPlaneEndpoint: {host: <''|a>, port: 1}", "refused failureDomains: [<" + zoneA + "|" + zoneB + ">]",
		"accepted failureDomains: [<|" + zoneB + ",>" + zoneA + "]", "refused failureDomains: [{name: a, zone: {name: <a|b>, network: {}}}]",
		"accepted failureDomains: [{name: a, project: <a|b>, zone: {network: {}}}]",
	},

	"DOMachineTemplate v1beta1": {"refused size: <a|b>", "accepted <|publicNetworking: true>", "refused <|publicNetworking: false>"},
	"DOClusterTemplate v1beta1": {"refused region: <a|b>", "accepted <|network: {}>"},
	"DOMachine v1beta1":         {"refused size: <a|b>", "accepted additionalTags: [<a|b>]"},
	"DOCluster v1beta1":         {"refused region: <a|b>", "accepted network: {vpc: {vpc_uuid: <a|b>}}"},

	"IBMPowerVSCluster v1beta3": {
		"refused topology: VirtualIP, zone: <a|b>", "accepted zone: <a|b>", "refused vpc: {type: <Reference|Provision>}",
		"accepted <|vpc: {type: Provision}>", "refused loadBalancers: [{provision: {name: a, " + listener + "}}]",
		"accepted loadBalancers: [{provision: {name: <a|b>, " + listener + "}}]", "doubted loadBalancers: [{provision: {" + listener + "}}]",
	},
	"IBMPowerVSCluster v1beta2":         {"doubted loadBalancers: [{name: a, " + listener + "}]"},
	"IBMPowerVSClusterTemplate v1beta3": {"refused zone: <a|b>"},
	"IBMPowerVSMachineTemplate v1beta3": {"accepted memoryGiB: <4|8>"},
	"IBMPowerVSClusterTemplate v1beta2": {
		"refused zone: <a|b>", "doubted network: {regex: <a|b>}", "doubted vpcSubnets: [{name: <a|b>}]", "doubted dhcpServer: {id: <a|b>}",
		"refused dhcpServer: {cidr: <a|b>}", "doubted network: {id: a}, dhcpServer: {cidr: <a|b>}",
		"refused vpcSecurityGroups: [{name: a, tags: [<a|b>]}]", "doubted vpcSecurityGroups: [{id: a, tags: [<a|b>]}]",
	},
	"IBMVPCMachineTemplate v1beta2": {
		"refused additionalVolumes: [{sizeGiB: <10|20>}]", "accepted additionalVolumes: [<|{sizeGiB: 20},> {sizeGiB: 10}]",
		"accepted additionalVolumes: [{sizeGiB: 10, <|profile: general-purpose>}]", "accepted <additionalVolumes: [{sizeGiB: 10}]|>",
	},

	"LinodeMachineTemplate v1alpha2": {
		"refused vpcRef: {name: a, <|namespace: b>}", "accepted <|vpcRef: {name: a}>", "refused ipv6Options: {<|enableSLAAC: false>}",
		"refused backupID: <0|1>", "refused authorizedKeys: [a, <|b>]", "accepted authorizedKeys: [<a, b|b, a>]",
		"refused interfaces: [{ipRanges: [a, <|b>]}]", "accepted interfaces: [{ipRanges: [<a, b|b, a>]}]",
		"refused linodeInterfaces: [{vpc: {ipv4: {ranges: [{range: <a|b>}]}}}]",
		"accepted linodeInterfaces: [{vpc: {ipv4: {ranges: [{range: <a|b>}, {range: <b|a>}]}}}]",
	},
	"LinodeMachine v1alpha2":          {"refused type: <a|b>", "accepted tags: [<a|b>]"},
	"LinodeCluster v1alpha2":          {"refused network: {<|enableVPCBackends: true>}", "accepted <|network: {enableVPCBackends: true}>"},
	"LinodeVPC v1alpha2":              {"refused region: <a|b>", "refused <|vpcType: rdma>", "accepted <|vpcType: regular>"},
	"LinodePlacementGroup v1alpha2":   {"refused <|placementGroupPolicy: flexible>", "accepted <|placementGroupPolicy: strict>"},
	"LinodeObjectStorageKey v1alpha2": {"refused <|generatedSecret: {name: a}>", "accepted <|generatedSecret: {name: own-obj-key, namespace: shop}>"},

	"NutanixFailureDomain v1beta1": {"refused subnets: [{name: <a|b>}]"},
	"NutanixMetro v1beta1":         {"refused failureDomains: [{name: a}, {name: <b|c>}]", "accepted failureDomains: [{name: <a|b>}, {name: <b|a>}]"},
	"NutanixMetroSite v1beta1":     {"refused metroRef: {name: <a|b>}", "accepted groupNameLabel: <a|b>"},

	"OCICluster v1beta2": {"refused <|region: a>", "refused <ociResourceIdentifier: a|>", "doubted <|ociResourceIdentifier: a>"},

	"KamajiControlPlaneTemplate v1alpha2": {"refused dataStoreUsername: <a|b>", "refused network: {loadBalancerConfig: {<|loadBalancerClass: a>}}"},
	"TalosConfigTemplate v1alpha3":        {"refused talosVersion: <a|b>", "accepted <|data: ''>"},
	"TinkerbellMachineTemplate v1beta1":   {"refused <|hardwareAffinity: {}>", "accepted <|bootOptions: {}>"},
	"TinkerbellMachine v1beta1":           {"refused hardwareName: <a|b>", "doubted <|hardwareName: a>"},

	"TerraformCluster v1alpha1": {
		"refused controlPlaneEndpoint: {host: a, port: <1|2>}", "doubted <|controlPlaneEndpoint: {host: a, port: 1}>",
		"refused <identityRef: {name: a}|>", "refused <|variables: {cluster_network: a}>", "accepted <|variables: {replicas: 1}>",
		"refused <|jobs: {env: [{name: TF_LOG}]}>", "refused <|defaults: {jobs: {env: [{name: HOME}]}}>",
		"refused <|defaults: {jobs: {activeDeadlineSeconds: 300}}>", "refused <|defaults: {jobs: {lockTimeoutSeconds: 3600}}>",
		"refused <|defaults: {jobs: {securityContext: {runAsUser: 0}}}>", "refused <|defaults: {jobs: {podSecurityContext: {runAsUser: 0}}}>",
	},
	"TerraformMachinePool v1alpha1": {
		"refused providerID: <a|b>", "refused providerIDList: [a, <b|c>]", "doubted <|providerID: a>", "accepted <providerIDList: [a]|>",
		"refused <|variables: {replicas: 1}>", "refused <|variables: {captf_tags: {a: b}}>", "refused <|variables: {count: 1}>",
		"accepted <|variables: {machine_name: a}>", "refused <|jobs: {env: [{name: KUBE_CONFIG}]}>", "accepted <|jobs: {env: [{name: HOME_REGION}]}>",
		"refused jobs: {activeDeadlineSeconds: <301|300>}", "accepted jobs: {activeDeadlineSeconds: <301|300>, lockTimeoutSeconds: 60}",
		"refused jobs: {activeDeadlineSeconds: 600, lockTimeoutSeconds: <60|600>}", "refused jobs: {lockTimeoutSeconds: <3599|3600>}",
		"accepted jobs: {activeDeadlineSeconds: 7200, lockTimeoutSeconds: <60|3600>}",
		"refused jobs: {securityContext: {runAsUser: <1|0>}}", "refused jobs: {podSecurityContext: {runAsNonRoot: <true|false>}}",
		"refused jobs: {securityContext: {<|capabilities: {add: [NET_ADMIN]}>}}", "accepted jobs: {securityContext: {<|capabilities: {drop: [ALL]}>}}",
	},
	"TerraformClusterTemplate v1alpha1": {"refused source: {image: <a|b>}", "accepted jobs: {resources: {limits: {memory: <1Gi|1024Mi>}}}"},
	"TerraformMachine v1alpha1":         {"refused variables: {<|spot: false>}", "accepted drift: {intervalSeconds: <60|120>}"},

	"AzureMachinePoolMachine v1beta1": {"refused providerID: <a|b>", "accepted providerID: <''|a>"},

	"DevClusterTemplate v1beta2": {
		"accepted backend: {docker: {failureDomains: [{name: a, <|controlPlane: false>}]}}",
		"refused backend: {docker: {failureDomains: [{name: a, <|controlPlane: true>}]}}",
		"refused backend: {<docker|inMemory>: {}}", "doubted <|controlPlaneEndpoint: {port: 6443}>",
	},
	"DevMachine v1beta2": {"refused backend: {docker: {<|customImage: a>}}", "accepted backend: {<docker: {customImage: a}|inMemory: {}>}"},
}

func TestUpdateRules(t *testing.T) {
	for kindAndVersion, rows := range updateRules {
		name, version, _ := strings.Cut(kindAndVersion, " ")
		for _, row := range rows {
			t.Run(name+" "+row, func(t *testing.T) {
				k := kindNamed(t, name)
				want, fields, _ := strings.Cut(row, " ")
				side := func(group string) Object {
					o := parse(t, "apiVersion: group/"+version+", metadata: {namespace: shop, name: own}")
					setField(o, k.root(), parse(t, edit.ReplaceAllString(fields, group)))
					return o
				}
				old, changed := side("${1}"), side("${2}")

				assert.True(t, k.Described())
				assert.Equal(t, want, answerOf(k.Admit(old, changed)))
				assert.Equal(t, "accepted", answerOf(k.Admit(changed, changed)), "unchanged")
			})
		}
	}
}

func TestDoubtedSpellingOfADefaultIsAnEdit(t *testing.T) {
	k := kindNamed(t, "GCPClusterTemplate")
	template := func(network string) Object {
		return parse(t, "apiVersion: group/v1beta1, spec: {template: {spec: {network: {"+network+"}}}}")
	}
	assert.True(t, k.ReadsAlike(template(""), template("mtu: 1460")))
	assert.False(t, k.ReadsAlike(template(""), template("firewall: {defaultRulesManagement: Managed}")))
}

// These providers store a quantity as it is written, so Cluster API rotates a template that spells it differently.
func TestOtherSpellingOfAQuantityIsAnotherTemplate(t *testing.T) {
	for kind, fields := range map[string]string{
		"KubevirtMachineTemplate":  "virtualMachineTemplate: {spec: {template: {spec: {domain: {memory: {guest: <8Gi|8192Mi>}}}}}}",
		"LinodeMachineTemplate":    "osDisk: {size: <10Gi|10240Mi>}",
		"NutanixMachineTemplate":   "memorySize: <4Gi|4096Mi>",
		"TerraformMachineTemplate": "jobs: {resources: {limits: {memory: <1Gi|1024Mi>}}}",
	} {
		t.Run(kind, func(t *testing.T) {
			template := func(side string) Object {
				header := "apiVersion: infrastructure.cluster.x-k8s.io/v1, kind: " + kind
				return parse(t, header+", spec: {template: {spec: {"+edit.ReplaceAllString(fields, side)+"}}}")
			}
			assert.False(t, SameTemplate(template("${1}"), template("${2}")))
		})
	}
}
