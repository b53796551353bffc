package advisory

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

func snapshot(t *testing.T, text string) *model.Snapshot {
	t.Helper()
	b := model.NewBuilder()
	for i, doc := range strings.Split(strings.TrimPrefix(text, "---\n"), "---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node), doc)
		b.Add(model.NewObject(&node, model.Origin{File: "f.yaml", Document: i}))
	}
	return b.Snapshot()
}

// object is a document; a group without a dot is one of Cluster API's.
func object(group, kind, name, rest string) string {
	if !strings.Contains(group, ".") && group != "apps/v1" {
		group = strings.Replace(group, "/", ".cluster.x-k8s.io/", 1)
	}
	metadata, rest, found := strings.Cut(rest, "|")
	if !found {
		metadata, rest = "", metadata
	}
	return fmt.Sprintf("---\n{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: default, %s}, %s}\n", group, kind, name, metadata, rest)
}

func operator(kind, name, version string) string {
	return object("operator/v1alpha2", kind+"Provider", name, "spec: {version: "+version+"}")
}

func hypershift(tag, container string) string {
	return object("apps/v1", "Deployment", "operator", "spec: {template: {spec: {containers: [{name: operator, image: 'example.com/hypershift-operator"+tag+"', "+container+"}]}}}")
}

func plane(kind, spec string) string {
	return object("controlplane/v1beta1", kind+"ControlPlane", "plane", "labels: {cluster.x-k8s.io/cluster-name: shop}| spec: {replicas: 3, version: v1.30.1, "+spec+"}")
}

// machine belongs to a control plane, and comes with its bootstrap configuration.
func machine(kind, config string) string {
	return object("cluster.x-k8s.io/v1beta2", "Machine", "m", "ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: "+kind+"ControlPlane, name: plane}]|"+
		"spec: {clusterName: shop, version: v1.30.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: "+kind+"Config, name: m}}}") +
		object("bootstrap/v1beta2", kind+"Config", "m", "spec: {"+config+"}")
}

// observedPlane is up to date for its controller, although its Machine has these commands.
func observedPlane(commands string) string {
	return object("controlplane/v1beta2", "KubeadmControlPlane", "plane", "uid: u, resourceVersion: '1', generation: 1, labels: {cluster.x-k8s.io/cluster-name: shop}|"+
		"spec: {replicas: 1, version: v1.30.1, kubeadmConfigSpec: {preKubeadmCommands: [a]},"+
		"machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: a}}}},"+
		"status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1, upToDateReplicas: 1, version: v1.30.1}") +
		machine("Kubeadm", "preKubeadmCommands: ["+commands+"], joinConfiguration: {controlPlane: {}}")
}

// patchedTopology is a Cluster whose class patches a path in the machine template of its control plane.
func patchedTopology(path string) string {
	ref := func(group, kind string) string {
		return "{templateRef: {apiVersion: " + group + ".cluster.x-k8s.io/v1beta2, kind: " + kind + ", name: a}"
	}
	const empty = "spec: {template: {spec: {}}}"
	selector := "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, matchResources: {controlPlane: true}}"
	return object("cluster.x-k8s.io/v1beta2", "ClusterClass", "a", "spec: {infrastructure: "+ref("infrastructure", "DockerClusterTemplate")+"}, "+
		"controlPlane: "+ref("controlplane", "KubeadmControlPlaneTemplate")+", machineInfrastructure: "+ref("infrastructure", "DockerMachineTemplate")+"}}, "+
		"patches: [{name: a, definitions: [{selector: "+selector+", jsonPatches: [{op: add, path: "+path+", value: {labels: {a: b}}}]}]}]}") +
		object("infrastructure/v1beta2", "DockerClusterTemplate", "a", empty) + object("infrastructure/v1beta2", "DockerMachineTemplate", "a", empty) +
		object("controlplane/v1beta2", "KubeadmControlPlaneTemplate", "a", empty) +
		object("cluster.x-k8s.io/v1beta2", "Cluster", "shop", "spec: {topology: {classRef: {name: a}, version: v1.33.1, controlPlane: {replicas: 3}}}")
}

func machinePool(kind, version, infrastructure string) string {
	return object("cluster.x-k8s.io/v1beta2", "MachinePool", "pool", "spec: {clusterName: shop, replicas: 2, template: {spec: {version: "+version+
		", infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: "+kind+", name: pool}}}}") +
		object("infrastructure/v1beta1", kind, "pool", infrastructure)
}

const (
	sharedIngress = "type: Azure, azure: {azureAuthenticationConfig: {azureAuthenticationConfigType: ManagedIdentities}}"
	preview       = "env: [{name: HYPERSHIFT_FEATURESET, value: TechPreviewNoUpgrade}]"
	withTimeout   = "kubeadmConfigSpec: {clusterConfiguration: {apiServer: {timeoutForControlPlane: 20m}}}"
)

func hostedPool(platform, annotations string) string {
	return object("hypershift.openshift.io/v1beta1", "HostedCluster", "shop", "spec: {platform: {"+platform+"}}") +
		object("hypershift.openshift.io/v1beta1", "NodePool", "pool", "annotations: {"+annotations+"}| spec: {clusterName: shop, replicas: 2}")
}

func onPlatform(platform string) string {
	return textedit.First(hostedPool(platform, ""), "replicas: 2", "replicas: 2, platform: {"+platform+"}")
}

// releasePool asks for an OpenShift release, and has further fields in its spec.
func releasePool(release, spec string) string {
	return textedit.First(hostedPool("type: AWS", ""), "replicas: 2", "replicas: 2, release: {image: 'example.com/release:"+release+"-multi'}, "+spec)
}

// noProxy upgrades the operator of a cluster behind a proxy.
func noProxy(entries, host string, want rollout.Answer) trial {
	spec := "spec: {configuration: {proxy: {httpsProxy: 'http://proxy', noProxy: '" + entries + "'}}, " +
		"services: [{service: APIServer, servicePublishingStrategy: {route: {hostname: '" + host + "'}}}], "
	return trial{hypershift(":v0.1.75", ""), hypershift(":v0.1.76", ""), textedit.First(hostedPool("type: AWS", ""), "spec: {", spec), want}
}

func assess(t *testing.T, from, to, pools string) Assessment {
	t.Helper()
	changes := Changes(snapshot(t, from).All(), snapshot(t, to).All())
	require.Len(t, changes, 1)
	return Assess(Input{Changes: changes, Existing: snapshot(t, pools)})
}

// trial is an upgrade with the verdict that the advisory gives; No means that it does not match.
type trial struct {
	from, to, pools string
	want            rollout.Answer
}

func upgrading(kind, name string) func(from, to, pools string, want rollout.Answer) trial {
	return func(from, to, pools string, want rollout.Answer) trial {
		return trial{operator(kind, name, from), operator(kind, name, to), pools, want}
	}
}

func trials() map[string][]trial {
	const yes, no, unknown = rollout.Yes, rollout.No, rollout.Unknown
	const joined, windows = "joinConfiguration: {discovery: {bootstrapToken: {}}", "spec: {template: {osDisk: {osType: Windows}}}"
	kubeadm, k0s, rke2, talos := upgrading("ControlPlane", "kubeadm"), upgrading("ControlPlane", "k0sproject-k0smotron"), upgrading("ControlPlane", "rke2"), upgrading("ControlPlane", "talos")
	aws, azure := upgrading("Infrastructure", "aws"), upgrading("Infrastructure", "azure")
	core := upgrading("Core", "cluster-api")
	image := func(name string) string { return "env: [{name: IMAGE_SHARED_INGRESS_HAPROXY, value: " + name + "}]" }
	selfManaged := textedit.First(storedPool("2862414f", ""), sharedIngress, "type: AWS")
	talosPlane := plane("Talos", "controlPlaneConfig: {controlplane: {talosVersion: v1.3}}")
	operatorUpgrade := func(from, to, pools string, want rollout.Answer) trial {
		return trial{hypershift(":"+from, ""), hypershift(":"+to, ""), pools, want}
	}
	postponing := func(status string) string {
		return reconciledPool(nodepool.AnnotationBaseline+": 2862414f", "", "type: UpdatingConfig, status: 'False'", "type: ConfigUpdatePending, status: '"+status+"'")
	}
	k0sPlane := func(version, settings string) string {
		return textedit.First(plane("K0s", "k0sConfigSpec: {k0s: {spec: {"+settings+"}}}"), "v1.30.1", version)
	}
	const openStack, etcdArguments = "platform: {type: OpenStack}", "storage: {etcd: {extraArgs: {quota-backend-bytes: '1'}}}"
	return map[string][]trial{
		"k0smotron-etcd-arguments": {
			k0s("v2.3.4", "v2.3.5", k0sPlane("v1.31.1+k0s.0", etcdArguments), yes),
			k0s("v2.3.3", "v2.3.4", k0sPlane("v1.31.1+k0s.0", etcdArguments), no),
		},
		"k0smotron-static-settings": {
			k0s("v2.3.4", "v2.3.5", k0sPlane("v1.30.1+k0s.0", etcdArguments), unknown),
			k0s("v2.3.4", "v2.3.5", k0sPlane("v1.36.2+k0s.0", "api: {sans: [a]}"), unknown),
			k0s("v2.3.4", "v2.3.5", k0sPlane("v1.36.2+k0s.0", "network: {controlPlaneLoadBalancing: {enabled: true}}"), unknown),
			k0s("v2.3.4", "v2.3.5", k0sPlane("v1.36.2+k0s.0", "network: {provider: calico}"), no),
		},
		"hypershift-tls-profile": {
			operatorUpgrade("v0.1.81", "v0.1.82", releasePool("4.23.0-ec.1", ""), yes),
			operatorUpgrade("v0.1.82", "v0.1.81", releasePool("4.23.1", ""), yes),
			operatorUpgrade("v0.1.81", "v0.1.82", hostedPool("type: AWS", ""), unknown),
			operatorUpgrade("v0.1.81", "v0.1.82", releasePool("4.22.9", ""), no),
			operatorUpgrade("v0.1.81", "v0.1.87", releasePool("4.23.1", ""), no),
		},
		"hypershift-os-stream": {
			operatorUpgrade("v0.1.82", "v0.1.83", releasePool("5.0.1", ""), unknown),
			operatorUpgrade("v0.1.82", "v0.1.89", releasePool("5.0.1", ""), unknown),
			operatorUpgrade("v0.1.82", "v0.1.83", releasePool("5.0.1", "osImageStream: {name: rhel-9}"), no),
			operatorUpgrade("v0.1.82", "v0.1.83", releasePool("4.23.1", ""), no),
		},
		"hypershift-openstack-template": {
			operatorUpgrade("v0.1.87", "v0.1.88", releasePool("4.21.1", openStack), yes),
			operatorUpgrade("v0.1.89", "v0.1.87", releasePool("4.21.1", openStack), yes),
			operatorUpgrade("v0.1.88", "v0.1.89", releasePool("4.21.1", openStack), no),
			operatorUpgrade("v0.1.87", "v0.1.88", releasePool("4.21.1", openStack+", management: {upgradeType: InPlace}"), no),
			operatorUpgrade("v0.1.87", "v0.1.88", releasePool("4.21.1", "platform: {type: AWS}"), no),
		},
		"hypershift-downgrade": {
			operatorUpgrade("v0.1.87", "v0.1.86", postponing("False"), yes),
			operatorUpgrade("v0.1.87", "v0.1.86", hostedPool("type: AWS", ""), unknown),
			operatorUpgrade("v0.1.87", "v0.1.86", reconciledPool("", ""), no),
			operatorUpgrade("v0.1.89", "v0.1.87", postponing("False"), no),
		},
		"hypershift-downgrade-postponed": {
			operatorUpgrade("v0.1.87", "v0.1.86", postponing("True"), unknown),
			operatorUpgrade("v0.1.89", "v0.1.87", postponing("True"), no),
		},
		"class-metadata-patch": {
			core("v1.13.5", "v1.14.2", patchedTopology("/spec/template/metadata"), unknown),
			core("v1.12.11", "v1.13.5", patchedTopology("/spec/template/metadata"), no),
			core("v1.13.5", "v1.14.2", patchedTopology("/spec/template/spec/extra"), no),
		},
		"kubeadm-format": {kubeadm("v1.0.4", "v1.1.0", plane("Kubeadm", ""), yes), kubeadm("v1.0.4", "v1.1.1", plane("Kubeadm", ""), no)},
		"kubeadm-timeout": {
			kubeadm("v1.10.8", "v1.11.3", plane("Kubeadm", withTimeout), yes),
			kubeadm("v1.10.8", "v1.11.0-rc.0", plane("Kubeadm", withTimeout), yes),
			kubeadm("v1.10.8", "v1.11.4", plane("Kubeadm", withTimeout), no),
			kubeadm("v1.11.1", "v1.11.3", plane("Kubeadm", withTimeout), no),
			kubeadm("v1.10.8", "v1.11.3", plane("Kubeadm", ""), no),
			upgrading("Bootstrap", "kubeadm")("v1.10.8", "v1.11.3", plane("Kubeadm", withTimeout), no),
		},
		"kubeadm-join": {
			kubeadm("v1.11.4", "v1.13.5", plane("Kubeadm", "")+machine("Kubeadm", joined+"}"), yes),
			kubeadm("v1.11.4", "v1.12.0", plane("Kubeadm", ""), unknown),
			kubeadm("v1.11.4", "v1.13.5", plane("Kubeadm", "")+machine("Kubeadm", joined+", controlPlane: {}}"), no),
			kubeadm("v1.11.4", "v1.13.6", plane("Kubeadm", ""), no),
		},
		"kubeadm-comparison":       {kubeadm("v1.10.8", "v1.14.2", observedPlane("b"), yes), kubeadm("v1.10.8", "v1.14.2", observedPlane("a"), no)},
		"kubeadm-comparison-early": {kubeadm("v1.10.8", "v1.12.0", observedPlane("b"), unknown), kubeadm("v1.10.8", "v1.11.4", observedPlane("b"), no)},
		"k0smotron-defaults":       {k0s("v1.10.6", "v2.0.0", plane("K0s", ""), yes), k0s("v1.10.6", "v2.0.1", plane("K0s", ""), no), k0s("v1.10.6", "v2.0.0", plane("K0smotron", ""), no)},
		"rke2-machine-template": {
			rke2("v0.7.1", "v0.12.0", plane("RKE2", "infrastructureRef: {name: a}"), unknown),
			rke2("v0.7.1", "v0.12.0", plane("RKE2", "machineTemplate: {infrastructureRef: {name: a}}"), no),
		},
		"talos-configuration": {
			talos("v0.4.11", "v0.5.0", talosPlane+machine("Talos", "talosVersion: v1.2"), unknown),
			talos("v0.4.11", "v0.5.0", talosPlane+machine("Talos", "talosVersion: v1.3"), no),
		},
		"aws-empty-ssh-key": {
			aws("v2.8.4", "v2.10.3", machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {sshKeyName: ''}}"), yes),
			aws("v2.8.4", "v2.10.3", machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {}}"), no),
			aws("v2.8.4", "v2.10.3", plane("Kubeadm", "machineTemplate: {infrastructureRef: {kind: AWSMachineTemplate, name: a}}"), no),
		},
		"aws-empty-spot-price": {
			aws("v2.8.4", "v2.11.1", machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {spotMarketOptions: {maxPrice: ''}}}"), yes),
			aws("v2.8.4", "v2.11.1", machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {spotMarketOptions: {}}}"), no),
			aws("v2.8.4", "v2.11.1", machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {spotMarketOptions: {maxPrice: '0.1'}}}"), no),
			aws("v2.9.0", "v2.11.1", machinePool("AWSMachinePool", "v1.30.1", "spec: {awsLaunchTemplate: {spotMarketOptions: {maxPrice: ''}}}"), no),
		},
		"k0smotron-comparison": {k0s("v1.5.2", "v1.5.3", plane("K0s", ""), unknown), k0s("v1.5.3", "v1.6.0", plane("K0s", ""), no)},
		"hypershift-leftover-baseline": {
			{hypershift(":v0.1.81", ""), hypershift(":225d8d2", ""), selfManaged, unknown},
			{hypershift(":v0.1.86", ""), hypershift(":v0.1.89", ""), selfManaged, unknown},
			{hypershift(":v0.1.80", ""), hypershift(":v0.1.81", ""), selfManaged, no},
			{hypershift(":v0.1.87", ""), hypershift(":v0.1.89", ""), selfManaged, no},
			{hypershift(":225d8d2", ""), hypershift(":225d8d2", "args: [--metrics]"), selfManaged, no},
			{hypershift(":v0.1.81", ""), hypershift(":225d8d2", ""), hostedPool("type: AWS", ""), no},
		},
		"hypershift-feature-set": {
			{hypershift(":v0.1.81", ""), hypershift(":v0.1.81", preview), hostedPool("type: AWS", ""), unknown},
			{hypershift(":v0.1.80", preview), hypershift(":v0.1.81", preview), hostedPool("type: AWS", ""), no},
		},
		"hypershift-no-proxy": {
			noProxy(".example.com", "api.example.com", yes),
			noProxy("172.16.0.0/12", "api.example.com", yes),
			noProxy("172.20.0.10", "api.example.com", yes), // the old matching found 172.20.0.1 in it
			noProxy(".example.com,api.example.com", "api.example.com", no),
			noProxy(".example.com,172.31.0.0/16", "", no),
			noProxy(".example.org", "api.example.com", no),
			noProxy(".example.com", "", unknown),
			noProxy("localhost,.svc,.cluster.local", "", no),
		},
		"hypershift-ibm-health-check": {
			{hypershift(":v0.1.62", ""), hypershift(":v0.1.63", ""), onPlatform("type: IBMCloud"), unknown},
			{hypershift(":v0.1.62", ""), hypershift(":v0.1.63", ""), onPlatform("type: IBMCloud, ibmcloud: {providerType: UPI}"), no},
			{hypershift(":v0.1.62", ""), hypershift(":v0.1.63", ""), onPlatform("type: AWS"), no},
		},
		"azure-default-image": {
			azure("v1.17.2", "v1.18.0", machinePool("AzureMachinePool", "v1.30.4", "spec: {template: {}}"), unknown),
			azure("v1.17.2", "v1.18.0", machinePool("AzureMachinePool", "v1.30.3", "spec: {template: {}}"), no),
			azure("v1.17.2", "v1.18.0", machinePool("AzureMachinePool", "v1.30.4", "spec: {template: {image: {id: a}}}"), no),
		},
		"azure-windows-image": {
			azure("v1.24.2", "v1.25.0", machinePool("AzureMachinePool", "v1.32.1", windows), yes),
			azure("v1.24.2", "v1.25.0", machinePool("AzureMachinePool", "v1.32.1", "annotations: {windowsServerVersion: windows-2019}|"+windows), no),
		},
		"hypershift-haproxy": {
			{hypershift(":v0.1.60", ""), hypershift(":v0.1.70", ""), hostedPool(sharedIngress, ""), yes},
			{hypershift(":v0.1.60", ""), hypershift(":v0.1.70", ""), hostedPool("type: AWS", ""), no},
			{hypershift(":v0.1.60", ""), hypershift(":v0.1.70", ""), hostedPool(sharedIngress, nodepool.AnnotationProxyImage+": a"), no},
		},
		"hypershift-haproxy-build": {
			{hypershift("@sha256:a", ""), hypershift("@sha256:b", ""), hostedPool(sharedIngress, ""), unknown},
			{hypershift("@sha256:a", image("a")), hypershift("@sha256:b", image("a")), hostedPool(sharedIngress, ""), no},
		},
		"hypershift-haproxy-variable": {
			{hypershift("", image("a")), hypershift("", image("b")), hostedPool(sharedIngress, ""), unknown},
			{hypershift("", image("a")), hypershift("", image("b")), hostedPool("type: AWS", ""), no},
		},
		"hypershift-registry-overrides": {
			{hypershift("", "args: [run]"), hypershift("", "args: [run, --registry-overrides, a=b]"), hostedPool("type: AWS", ""), unknown},
			{hypershift("", "args: [run]"), hypershift("", "args: [run, --namespace=a]"), hostedPool("type: AWS", ""), no},
		},
	}
}

func TestEveryAdvisoryMatchesAndDoesNot(t *testing.T) {
	all := trials()
	for _, c := range provider.Controllers() {
		for _, a := range c.Advisories {
			t.Run(a.ID, func(t *testing.T) {
				matched := map[bool]int{}
				for i, v := range all[a.ID] {
					verdicts := assess(t, v.from, v.to, v.pools).Verdicts()
					matched[v.want != rollout.No]++
					if v.want == rollout.No {
						assert.Empty(t, verdicts, i)
					} else if assert.Len(t, verdicts, 1, i) {
						assert.Equal(t, v.want, verdicts[0].Rolls, i)
						assert.Equal(t, []string{"advisory " + a.ID}, verdicts[0].Because[0].Via, i)
					}
				}
				assert.Len(t, matched, 2, "add a trial that matches and one that does not")
			})
		}
	}
}
