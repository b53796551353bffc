package provider

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

var now = time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)

func parse(t *testing.T, fields string) (o Object) {
	t.Helper()
	require.NoError(t, yaml.Unmarshal([]byte("{"+fields+"}"), &o), fields)
	return o
}

func kindNamed(t *testing.T, name string) *Kind {
	t.Helper()
	for _, group := range []string{"controlplane", "infrastructure", "bootstrap"} {
		if k, ok := Lookup(group+groupSuffix, name); ok {
			return k
		}
	}
	return ControlPlane("", name)
}

// edit marks the two sides of a change in a row: <old|new>.
var edit = regexp.MustCompile(`<([^|>]*)\|([^>]*)>`)

// state builds one side. The keys api, pool, cluster and bootstrap are not part of the spec.
func state(t *testing.T, k *Kind, fields string) State {
	spec := parse(t, fields)
	s := State{Object: Object{"apiVersion": "group/" + cmp.Or(stringAt(spec, "api"), "v1beta2"), "metadata": Object{"name": "own"}}, MachinePool: Object{}}
	setField(s.MachinePool, "spec.template.spec", spec["pool"])
	s.Cluster, _ = spec["cluster"].(Object)
	s.BootstrapConfig = Object{"spec": spec["bootstrap"]}
	for _, key := range []string{"api", "pool", "cluster", "bootstrap"} {
		delete(spec, key)
	}
	setField(s.Object, k.root(), spec)
	return s
}

const eks = ", cluster: {kind: AWSManagedControlPlane}"

// edits are "RESULT FIELDS" by kind. The result is an effect, or refused, uncertain,
// accepted, manual or due.
var edits = map[string][]string{
	"OtherControlPlane": {
		"replace version: <v1|v2>, other: <a|b>", "none replicas: <1|3>", "unknown <|other: false>",
		"none machineTemplate: <{infrastructureRef: {apiVersion: g/v1, name: a}}|{spec: {infrastructureRef: {apiGroup: g, name: a}}}>",
	},
	"OtherManagedControlPlane": {"none version: <v1|v2>"},
	"RKE2ControlPlane": {
		"uncertain rolloutStrategy: {}, replicas: <3|2>", "none rolloutStrategy: {}, replicas: 2, registrationAddress: <a|b>",
		"none rolloutStrategy: {}, replicas: <3|2>, serverConfig: {externalDatastoreSecret: {name: a}}",
		"uncertain replicas: 3, rolloutStrategy: {rollingUpdate: {maxSurge: <1|2>}}", "none replicas: 3, rolloutStrategy: {rollingUpdate: {maxSurge: <1|0>}}",
		"uncertain replicas: <3|1>, rolloutStrategy: {rollingUpdate: {maxSurge: 0}}",
		"none agentConfig: {<|airGapped: false, nodeLabels: [], additionalUserData: {}>}",
		"replace serverConfig: {<|auditPolicySecret: {}>}",
		"replace <|gzipUserData: false>", "replace agentConfig: {<|kubelet: {}>}", "replace agentConfig: {nodeAnnotations: {<|a.b/c: ''>}}",
		`none agentConfig: {additionalUserData: {data: {users: <"[a]"|"\n- a\n">}}}`,
		"none infrastructureRef: {name: a}, <|machineTemplate: {infrastructureRef: {name: a}}>",
		"none infrastructureRef: {name: <a|b>}, machineTemplate: {infrastructureRef: {name: a}}",
		"replace infrastructureRef: {name: a, apiVersion: <g|h>/v1}", "unknown <|rollout: {after: soon}>",
		"none <|registrationMethod: address>", "refused <registrationMethod: address|>", "refused replicas: <1|0>",
		"refused <rolloutStrategy: {}|>", "refused serverConfig: {<|cniMultusEnable: true>}", "replace serverConfig: {cni: a, <|cniMultusEnable: true>}",
		"replace version: <v1.30.1|v1.30.2>", "refused version: v1.30.1<+rke2r1|>",
		"unknown api: <v1beta2|v2>, <files|writeFiles>: [a]",
	},
	"TalosControlPlane": {
		"unknown api: v1beta1, controlPlaneConfig: {controlplane: {<|strategicPatches: []>}}",
		"none api: v1beta1, <|minReadySeconds: 30, machineNamingStrategy: {template: a}>",
		"none api: v1beta1, machineTemplate: {spec: {<|taints: [{key: a}], readinessGates: [{conditionType: B}]>}}",
		"replace api: <v1alpha3|v1beta1>, controlPlaneConfig: {controlplane: {<|talosVersion: v1.12>}}",
		"unknown api: v1alpha3, controlPlaneConfig: {controlplane: {<|strategicPatches: []>}}",
		"none api: v1alpha3, controlPlaneConfig: {controlplane: {<strategicPatches: []|>}}",
		"none api: v1alpha3, controlPlaneConfig: {init: {<|strategicPatches: []>}}",
		"none version: <|v>1.32.1", "none controlPlaneConfig: {init: {data: <a|b>}}", "refused rolloutStrategy: {type: <OnDelete|Recreate>}",
		"replace controlPlaneConfig: {controlplane: {configPatches: [{value: {<|enabled: false>}}]}}",
	},
	"KThreesControlPlane": {
		"replace <|rolloutAfter: 2026-09-01T00:00:00Z>", "due <|rolloutAfter: 2026-10-01T00:00:00Z>", "none <rolloutAfter: 2026-09-01T00:00:00Z|>",
		"none rolloutAfter: 2026-<09|08>-01T00:00:00Z", "replace rolloutAfter: 2026-<10|08>-01T00:00:00Z", "unknown <|rolloutAfter: soon>",
		"none <api: v1beta1, upgradeAfter|rolloutAfter>: 2026-09-01T00:00:00Z",
		"replace kthreesConfigSpec: {serverConfig: {<|disableCloudController: false>}}", "replace kthreesConfigSpec: {serverConfig: {<|cloudProviderName: ''>}}",
	},
	"K0sControlPlane": {
		"replace machineTemplate: {infrastructureRef: {name: <a|b>}, spec: {infrastructureRef: {name: a}}}",
		"replace machineTemplate: <{infrastructureRef: {name: a}, spec: {infrastructureRef: {name: a}}}|{spec: {infrastructureRef: {name: b}}}>",
		"none machineTemplate: {infrastructureRef: {name: a}<, spec: {infrastructureRef: {name: a}}|>}",
		"unknown k0sConfigSpec: {<|k0s: {spec: {network: {controlPlaneLoadBalancing: {enabled: true}}}}>}",
		"unknown k0sConfigSpec: {k0s: {spec: {<api: {sans: [a]}|>}}}", "none <|remediation: {maxRetry: 3}>",
		"inPlace k0sConfigSpec: {downloadURL: <a|b>}", "replace updateStrategy: Recreate, k0sConfigSpec: {downloadURL: <a|b>}",
		"unknown k0sConfigSpec: {<|args: []>}", "none api: v1beta1, k0sConfigSpec: {<|args: []>}",
		"unknown k0sConfigSpec: {k0s: {spec: {storage: {type: <etcd|kine>}}}}", "none k0sConfigSpec: {k0s: {spec: {network: {provider: <a|b>}}}}",
		"inPlace version: v1.<32|30>.0", "inPlace version: v1.32.0<|+k0s.1>", "replace version: v1.32.<0|1>, k0sConfigSpec: {args: [<a|b>]}",
		"none <api: v1beta1,|> k0sConfigSpec: {<preStartCommands|preK0sCommands>: [a]}",
		"none <api: v1beta1,|> k0sConfigSpec: <{ignition: {variant: a}}|{provisioner: {type: ignition, ignition: {variant: a}}}>",
		"none k0sConfigSpec: {<|tunneling: {enabled: false, serverNodePort: 31700}>}", "refused version: v1.<30|32>.0",
		"refused k0sConfigSpec: {args: [--single]}, <|updateStrategy: Recreate>", "refused k0sConfigSpec: {provisioner: {<|type: powershell-xml>}}",
	},
	"K0smotronControlPlane": {"refused version: v1.<30|32>.1-k0s.0", "refused storage: {type: nats}, <|replicas: 3>", "none <|replicas: 3>"},
	"KamajiControlPlane":    {"none <|dataStoreUsername: a>", "refused network: {loadBalancerConfig: {<|loadBalancerClass: a>}}", "none network: {<|loadBalancerConfig: {loadBalancerClass: a}>}"},
	"AWSManagedControlPlane": {
		"none version: v1.<30|33>", "none version: v1.30.<2|1>", "refused version: '1.<30|29>'",
		"refused <encryptionConfig: {provider: a}|>", "none <|encryptionConfig: {provider: a}>", "refused <|network: {vpc: {ipv6: {}}}>",
		"refused <accessConfig: {}|>", "refused accessConfig: {<authenticationMode: api|>}", "none accessConfig: {<|authenticationMode: api>}",
	},
	"ROSAControlPlane":         {"refused <|fips: Enabled>", "refused <|enableExternalAuthProviders: true>", "none <|fips: Disabled>"},
	"AzureManagedControlPlane": {"refused version: v1.30.<2|1>", "none <|networkPlugin: azure>", "refused <|networkPolicy: calico>", "refused <sshPublicKey: a|>"},
	"GCPManagedControlPlane":   {"refused <|enableAutopilot: true>", "none api: v1beta1, <|enableAutopilot: false>"},
	"AWSMachinePool": {
		"replace awsLaunchTemplate: {<|spotMarketOptions: {}, marketType: Spot>}", "none awsLaunchTemplate: {additionalSecurityGroups: <[{id: a}, {id: b}]|[{id: b}, {id: a}]>}",
		"none pool: {bootstrap: {configRef: {name: a}, <dataSecretName: a|>}}", "none awsLaunchTemplate: {}, pool: {version: v1.30.<1|2>}" + eks,
		"replace cluster: {spec: {network: {securityGroupOverrides: {node: <a|b>}}}}", "none cluster: {spec: {network: {securityGroupOverrides: {bastion: <a|b>}}}}",
		"replace cluster: {spec: {network: {securityGroupOverrides: {lb: <a|b>}}}}", "none cluster: {kind: AWSManagedControlPlane, spec: {network: {securityGroupOverrides: {lb: <a|b>}}}}",
		"unknown cluster: {spec: {network: {subnets: [{id: <a|b>}]}}}", "none subnets: [{id: c}], cluster: {spec: {network: {subnets: [{id: <a|b>}]}}}",
		"none cluster: {spec: {network: {subnets: [{id: a, <cidrBlock: filled|>}]}}}",
		"unknown mixedInstancesPolicy: {<|instancesDistribution: {onDemandPercentageAboveBaseCapacity: 0}>}", "none mixedInstancesPolicy: {overrides: [{instanceType: <a|b>}]}",
		"unknown cluster: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSCluster, spec: {newField: <a|b>}}",
		"manual additionalTags: {a: <b|c>}, suspendProcesses: {all: true}",
		"replace additionalTags: {a: <b|c>}, suspendProcesses: {all: true, processes: {instanceRefresh: false}}",
	},
	"AWSManagedMachinePool": {
		"none <|roleAdditionalPolicies: [a]>",
		"none pool: {version: v1.<31|30>.0}", "replace awsLaunchTemplate: {}, pool: {version: v1.<31|30>.0}" + eks,
		"none awsLaunchTemplate: {}, pool: {version: v1.30.<1|2>}" + eks, "unknown awsLaunchTemplate: {}, pool: {version: v1.30.<1|2>}",
		"replace awsLaunchTemplate: {}, pool: {version: v1.30.<1|2>}, cluster: {kind: AWSManagedControlPlane, spec: {imageLookupOrg: a}}",
		"none cluster: {spec: {imageLookupOrg: <a|b>, additionalTags: {a: <b|c>}}}", "unknown pool: {<|version: v1.30.0>}", "none pool: {<version: v1.30.0|>}",
		"none awsLaunchTemplate: {}, additionalTags: {a: own}, cluster: {spec: {additionalTags: {a: <b|c>}}}",
		"replace awsLaunchTemplate: {}, bootstrap: {a: <b|c>}", "replace awsLaunchTemplate: {}, bootstrap: {kubelet: {config: {<|failSwapOn: false>}}}",
		"none <amiVersion: a|>", "none <|capacityType: onDemand>", "refused <|awsLaunchTemplate: {}>",
		"refused awsLaunchTemplate: {}, <|instanceType: a>", "refused awsLaunchTemplate: {<|iamInstanceProfile: a>}",
	},
	"ROSAMachinePool": {
		"none autoscaling: {maxReplicas: <6|9>}", "none <|autoscaling: {minReplicas: 1, maxReplicas: 2}>", "none <|autoRepair: false>",
		"none <|nodeDrainGracePeriod: 10m>", "none <|updateConfig: {rollingUpdate: {maxSurge: 2}}>", "unknown tuningConfigs: [<a|b>]",
		"none pool: {version: v4.1.<1|2>}", "unknown instanceType: <a|b>", "refused volumeSize: <1|2>",
		"replace cluster: {spec: {<|clusterRegistryConfig: {registrySources: {blockedRegistries: [a]}}>}}",
	},
	"AzureMachinePool": {"replace template: {vmSize: <a|b>}", "none template: {vmSize: <a|b>}, strategy: {rollingUpdate: {maxSurge: 0}}", "none additionalTags: {a: <b|c>}"},
	"OCIManagedMachinePool": {
		"none pool: {version: v1.30.<1|2>}", "none version: v1.30.<1|2>", "replace version: v1.30.<1|2>, nodePoolCyclingDetails: {isNodeCyclingEnabled: true}",
		"unknown nodePoolCyclingDetails: {isNodeCyclingEnabled: <false|true>}",
	},
	"OCIMachinePool":        {"none instanceConfiguration: {shape: <a|b>}, pool: {version: v1.30.<1|2>}"},
	"LinodeMachineTemplate": {"refused type: <a|b>", "accepted tags: [<a|b>]", "accepted <|image: a>"},
	"KubevirtMachineTemplate": {
		"refused virtualMachineTemplate: {spec: {<|running: true>}}", "refused <|virtualMachineBootstrapCheck: {checkStrategy: ssh}>",
		"refused virtualMachineTemplate: {spec: {template: {spec: {domain: {devices: {interfaces: [{<bridge|masquerade>: {}}]}}}}}}",
	},
	"AzureMachineTemplate": {
		"refused osDisk: {<|diskSizeGB: 64>}", "refused <|image: {id: a}>", "refused <|dataDisks: [{lun: 0}]>", "refused dataDisks: [{nameSuffix: a, <|lun: 1>}]",
		"accepted dataDisks: [{nameSuffix: a, <|lun: 1, cachingType: ReadWrite>}, {nameSuffix: b, lun: 0}]",
		"accepted dataDisks: [{nameSuffix: a, managedDisk: {storageAccountType: UltraSSD_LRS}, <|cachingType: None>}]",
		"accepted osDisk: {<|cachingType: None>}", "refused <|subnetName: a>", "uncertain <subnetName: a|networkInterfaces: [{subnetName: a}]>",
	},
	"OpenStackMachineTemplate": {"refused <|rootVolume: {sizeGiB: 50}>", "accepted identityRef: {name: a, <|type: Secret>}"},
	"OpenStackCluster": {
		"refused <disableAPIServerFloatingIP: false|>", "refused <|disablePortSecurity: false>", "uncertain <tags: []|>",
		"refused <apiServerLoadBalancer: {enabled: false}|>", "accepted apiServerLoadBalancer: {<enabled: true|>}", "refused <networkMTU: 0|>",
		"refused tags: <[a]|[a, b]>", "accepted apiServerLoadBalancer: {allowedCIDRs: [<a|b>]}", "refused managedSubnets: [{cidr: a}<|, {cidr: b}>]",
		"accepted managedSubnets: [{cidr: a, dnsNameservers: [<a|b>]}]", "refused <bastion: {spec: {}}|>",
	},
	"AWSCluster": {
		"refused <|controlPlaneLoadBalancer: {scheme: internal}>", "refused network: {vpc: {id: <a|b>}}",
		"refused controlPlaneLoadBalancer: {loadBalancerType: nlb, <|healthCheckProtocol: TCP>}",
		"accepted controlPlaneLoadBalancer: {healthCheckProtocol: <SSL|TCP>}",
		"refused secondaryControlPlaneLoadBalancer: {loadBalancerType: nlb, healthCheckProtocol: <HTTPS|TCP>}",
		"refused <|secondaryControlPlaneLoadBalancer: {name: a, scheme: internal}>",
		"accepted <|secondaryControlPlaneLoadBalancer: {name: a, scheme: internet-facing}>",
	},
	"AzureManagedMachinePool": {
		"none pool: {version: v1.30.<2|1>}", "none pool: {version: v1.30.<1|2>}, cluster: {status: {autoUpgradeVersion: v1.30.2}}",
		"replace cluster: {spec: {<|networkPluginMode: overlay>}}",
		"none availabilityZones: <[a, b]|[b, a]>", "none <name: own|>", "refused <|name: other>", "refused <|enableUltraSSD: false>",
		"uncertain <|subnetName: a>", "refused subnetName: <a|b>", "refused enableFIPS: <false|true>",
	},
	"TerraformMachinePool": {
		"none membershipRefreshIntervalSeconds: <60|120>", "none <|drift: {intervalSeconds: 600}>", "none <|jobs: {activeDeadlineSeconds: 600}>",
		"none <|deletionPolicy: Retain>",
		"none <drift: {action: Remediate}|>", "unknown <|drift: {action: Remediate}>", "unknown <|jobs: {env: [{name: AWS_REGION, value: a}]}>",
		"unknown source: {image: <a|b>}", "unknown variables: {size: <a|b>}", "unknown <|variables: {spot: false}>", "replace pool: {version: v1.30.<1|2>}",
		"none pool: {bootstrap: {dataSecretName: <a|b>}}", "unknown variables: {a: b, <|zones: []>}", "unknown variables: {disk: {a: b, <|size: 0>}}",
	},
	"TerraformMachinePoolTemplate": {"refused membershipRefreshIntervalSeconds: <60|120>"},
	"AzureASOManagedMachinePool": {
		"none resources: [{spec: {<count: 2|enableAutoScaling: true, minCount: 1, maxCount: 3>}}]", "none resources: [{spec: {mode: <User|System>}}]",
		"none resources: [{spec: {<|nodeLabels: {a: b}, nodeTaints: [a], tags: {a: b}, upgradeSettings: {maxSurge: '2'}>}}]",
		"unknown resources: [{spec: {maxCount: <3|4>, osDiskSizeGB: <64|128>}}]", "unknown resources: [{spec: {azureName: <a|b>}}]",
		"replace pool: {version: v1.30.<1|2>}, resources: [{spec: {}}]", "unknown resources: [{spec: {vmSize: <a|b>}}]",
		"unknown pool: {version: v1.30.<1|2>}, resources: [{spec: {orchestratorVersion: 1.30.1}}]",
	},
	"GCPManagedMachinePool":     {"replace pool: {version: v1.30.<2|1>}", "none pool: {version: v1.30.1-gke.<1|2>}", "none imageType: <cos|COS>", "none kubernetesLabels: {a: <b|c>}", "none <|kubernetesTaints: [{key: a}]>", "uncertain diskSizeGB: <1|2>", "refused diskSizeGb: <1|2>"},
	"ProxmoxMachineTemplate":    {"accepted network: {networkDevices: [{<|model: virtio>}]}", "refused <|full: false>", "uncertain api: v1alpha1, numCores: <1|2>"},
	"TinkerbellMachineTemplate": {"refused a: <b|c>", "uncertain <api: v1beta1,|> a: <b|c>"},
	"Metal3DataTemplate":        {"refused metaData: {strings: [{value: <a|b>}]}", "accepted clusterName: <a|b>"},
}

func TestEdits(t *testing.T) {
	for name, rows := range edits {
		for _, row := range rows {
			t.Run(name+" "+row, func(t *testing.T) {
				k := kindNamed(t, name)
				want, fields, _ := strings.Cut(row, " ")
				old, changed := state(t, k, edit.ReplaceAllString(fields, "${1}")), state(t, k, edit.ReplaceAllString(fields, "${2}"))
				before := fmt.Sprint(old, changed)
				assert.Equal(t, want, result(k, old, changed))
				assert.Contains(t, []string{"none", "accepted"}, result(k, changed, changed), "unchanged")
				assert.Equal(t, before, fmt.Sprint(old, changed), "the input was modified")
			})
		}
	}
}

func result(k *Kind, old, changed State) string {
	admission, v := k.Admit(old.Object, changed.Object), k.Compare(old, changed, now)
	switch {
	case len(admission.Refusals) > 0:
		return "refused"
	case admission.Uncertain && k.IsFullyImmutable(), len(admission.Doubts) > 0:
		return "uncertain"
	case k.Role == RoleTemplate || k.Role == RoleOther || k.Role == RoleCluster:
		return "accepted"
	case v.ManualReason != "":
		return "manual"
	case !v.Due.IsZero():
		return "due"
	}
	return string(v.Effect)
}

func TestIgnoredEdits(t *testing.T) {
	for _, test := range []struct{ name, kind, fields, want string }{
		{name: "the size of an EKS node group", kind: "AWSManagedMachinePool", fields: "instanceType: <a|b>", want: "spec.instanceType"},
		{name: "that size during an upgrade", kind: "AWSManagedMachinePool", fields: "instanceType: <a|b>, amiVersion: <a|b>", want: "spec.instanceType"},
		{name: "labels and limits", kind: "AWSManagedMachinePool", fields: "labels: {a: <b|c>}, scaling: {maxSize: <1|2>}"},
		{name: "a root volume", kind: "AWSMachinePool", fields: "awsLaunchTemplate: {rootVolume: {size: <1|2>}}", want: "spec.awsLaunchTemplate.rootVolume.size"},
		{name: "a root volume with a rollout", kind: "AWSMachinePool", fields: "awsLaunchTemplate: {rootVolume: {size: <1|2>}, instanceType: <a|b>}"},
		{name: "the disk of a scale set", kind: "AzureMachinePool", fields: "template: {osDisk: {diskSizeGB: <1|2>}}", want: "spec.template.osDisk.diskSizeGB"},
		{name: "the strategy of a scale set", kind: "AzureMachinePool", fields: "strategy: {rollingUpdate: {maxSurge: <1|2>}}"},
		{name: "the disk of a GKE pool", kind: "GCPManagedMachinePool", fields: "diskSizeGB: <1|2>", want: "spec.diskSizeGB"},
	} {
		t.Run(test.name, func(t *testing.T) {
			k := kindNamed(t, test.kind)
			old := state(t, k, edit.ReplaceAllString(test.fields, "$1"))
			changed := state(t, k, edit.ReplaceAllString(test.fields, "$2"))

			var paths []string
			for _, ignored := range k.Compare(old, changed, now).Ignored {
				paths = append(paths, ignored.Path)
			}
			assert.Equal(t, test.want, strings.Join(paths, " "))
		})
	}
}

func TestEditsOfAGKEPool(t *testing.T) {
	for fields, want := range map[string]string{
		"instanceType: <a|b>":                        "replace",
		"machineType: a<|, instanceType: b>":         "replace",
		"machineType: a<, instanceType: b|>":         "replace",
		"machineType: a<|, instanceType: a>":         "none",
		"<instanceType: a|>":                         "none",
		"<|nodeSecurity: {workloadMetadataMode: a}>": "replace",
		"nodeSecurity: {<workloadMetadataMode: a|>}": "none",
		"nodeSecurity: {sandboxType: <a|b>}":         "refused",
		"<|upgradeSettings: {maxSurge: 2}>":          "none",
		"<|architectureTaintBehavior: none>":         "unknown",
		"reservationAffinity: {key: <a|b>}":          "refused",
	} {
		t.Run(fields, func(t *testing.T) {
			k := kindNamed(t, "GCPManagedMachinePool")
			side := func(group string) State { return state(t, k, "api: v1beta1, "+edit.ReplaceAllString(fields, group)) }
			assert.Equal(t, want, result(k, side("$1"), side("$2")))
		})
	}
}

func TestAutoscaledScaleSetIsNotReplaced(t *testing.T) {
	for manager, want := range map[string]string{"cluster-autoscaler": "manual", "": "manual", "false": "replace"} {
		t.Run(manager, func(t *testing.T) {
			k := kindNamed(t, "AzureMachinePool")
			changed := state(t, k, "template: {image: {id: b}}")
			changed.MachinePool["metadata"] = Object{"annotations": Object{"cluster.x-k8s.io/replicas-managed-by": manager}}
			assert.Equal(t, want, result(k, state(t, k, "template: {image: {id: a}}"), changed))
		})
	}
}

func TestAnnotationThatSelectsAnImage(t *testing.T) {
	const windows = "template: {osDisk: {osType: Windows}}"
	for _, test := range []struct {
		name, spec, from, to string
		want                 Effect
	}{
		{name: "another year", spec: windows, from: "windows-2019", to: "windows-2022", want: Replace},
		{name: "it may spell out the default", spec: windows, to: "windows-2022", want: Unknown},
		{name: "Linux", spec: "template: {osDisk: {osType: Linux}}", from: "windows-2019", to: "windows-2022", want: None},
		{name: "a fixed image", spec: "template: {osDisk: {osType: Windows}, image: {id: a}}", from: "windows-2019", to: "windows-2022", want: None},
	} {
		t.Run(test.name, func(t *testing.T) {
			k := kindNamed(t, "AzureMachinePool")
			old, changed := state(t, k, test.spec), state(t, k, test.spec)
			setField(old.Object, "metadata.annotations.windowsServerVersion", test.from)
			setField(changed.Object, "metadata.annotations.windowsServerVersion", test.to)
			assert.Equal(t, test.want, k.Compare(old, changed, now).Effect)
		})
	}
}

func TestOutdated(t *testing.T) {
	const ref = "{apiVersion: g/v1, kind: T, name: a}"
	for _, v := range []struct {
		kind, plane, annotations, config, template, want string
		partial                                          bool
	}{
		{kind: "TalosControlPlane", plane: "version: 1.30.1, infrastructureTemplate: " + ref, template: "b", want: "spec.infrastructureTemplate.name"},
		{kind: "TalosControlPlane", plane: "version: v1.30.2", config: "data: secret", want: "spec.controlPlaneConfig.controlplane.data spec.version"},
		{kind: "KThreesControlPlane", plane: "machineTemplate: {infrastructureRef: " + ref + "}", config: "version: x, serverConfig: {cloudProviderName: external}"},
		{kind: "KThreesControlPlane", plane: "rolloutAfter: 2026-09-02T00:00:00Z", want: "spec.rolloutAfter"},
		{kind: "KThreesControlPlane", plane: "rolloutAfter: 2026-08-02T00:00:00Z"},
		{kind: "RKE2ControlPlane", plane: "serverConfig: {cni: a}, files: [a]", want: "spec.files", partial: true},
		{kind: "RKE2ControlPlane", plane: "serverConfig: {cni: a}", annotations: `controlplane.cluster.x-k8s.io/rke2-server-configuration: '{"cni":"b","etcd":{}}'`, want: "spec.serverConfig.cni"},
		{kind: "K0sControlPlane", plane: "version: v1.30.1+k0s.1, k0sConfigSpec: {preK0sCommands: [a]}", annotations: `k0s.controlplane.cluster.x-k8s.io/k0s-config: '{"preStartCommands":["a"]}'`},
		{
			kind: "K0sControlPlane", plane: "machineTemplate: {infrastructureRef: " + ref + "}", template: "b",
			annotations: `k0s.controlplane.cluster.x-k8s.io/k0s-config: '{}'`, want: "spec.machineTemplate.infrastructureRef.name",
		},
		{kind: "OtherControlPlane", plane: "version: v1.30.1", partial: true},
	} {
		changes, complete := kindNamed(t, v.kind).Outdated(Object{"spec": parse(t, v.plane)}, Machine{
			Machine: parse(t, "metadata: {creationTimestamp: 2026-09-01T00:00:00Z, annotations: {"+v.annotations+"}}, spec: {version: v1.30.1}"),
			Config:  Object{"spec": parse(t, v.config)},
			Infra:   parse(t, "metadata: {annotations: {cluster.x-k8s.io/cloned-from-groupkind: T.g, cluster.x-k8s.io/cloned-from-name: "+cmp.Or(v.template, "a")+"}}"),
		}, now)
		var paths []string
		for _, c := range changes {
			paths = append(paths, c.Path)
		}
		assert.Equal(t, v.want, strings.Join(paths, " "), v.plane)
		assert.Equal(t, !v.partial, complete, v.plane)
		assert.NotContains(t, fmt.Sprint(changes), "secret")
	}
}
