package pools

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// oldPlane is a control plane of two as Cluster API v1.10 keeps it: the first
// Machine made by kubeadm init, the other by join.
var oldPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: cp, namespace: default, generation: 1}
spec:
  replicas: 2
  version: v1.32.8
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: cp}}
  kubeadmConfigSpec:
    clusterConfiguration: {apiServer: {certSANs: [localhost], timeoutForControlPlane: 20m}, controllerManager: {}, dns: {}, etcd: {}, networking: {}, scheduler: {}}
    format: cloud-config
    initConfiguration: {localAPIEndpoint: {}, nodeRegistration: {imagePullPolicy: IfNotPresent, kubeletExtraArgs: {v: "4"}}}
    joinConfiguration: {discovery: {}, nodeRegistration: {imagePullPolicy: IfNotPresent, kubeletExtraArgs: {v: "4"}}}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, v1beta2: {upToDateReplicas: 2, availableReplicas: 2}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: capi-kubeadm-control-plane-controller-manager, namespace: capi-kubeadm-control-plane-system}
spec: {template: {spec: {containers: [{name: manager, image: "registry.k8s.io/cluster-api/kubeadm-control-plane-controller:v1.10.8"}]}}}
---
` + oldMachine0 + `---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata: {name: cp-0, namespace: default}
spec:
  clusterConfiguration:
    apiServer: {certSANs: [localhost], timeoutForControlPlane: 20m}
    clusterName: shop
    controlPlaneEndpoint: 172.18.0.3:6443
    controllerManager: {}
    dns: {}
    etcd: {}
    featureGates: {ControlPlaneKubeletLocalMode: true}
    kubernetesVersion: v1.32.8
    networking: {dnsDomain: cluster.local, podSubnet: 192.168.0.0/16, serviceSubnet: 10.128.0.0/12}
    scheduler: {}
  format: cloud-config
  initConfiguration: {localAPIEndpoint: {}, nodeRegistration: {imagePullPolicy: IfNotPresent, kubeletExtraArgs: {v: "4"}}}
---
` + oldMachine1 + `---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata: {name: cp-1, namespace: default}
spec:
  clusterConfiguration:
    apiServer: {certSANs: [localhost], timeoutForControlPlane: 20m}
    controllerManager: {}
    dns: {}
    etcd: {}
    featureGates: {ControlPlaneKubeletLocalMode: true}
    networking: {}
    scheduler: {}
  format: cloud-config
  joinConfiguration:
    controlPlane: {localAPIEndpoint: {}}
    discovery: {bootstrapToken: {apiServerEndpoint: "172.18.0.3:6443", caCertHashes: ["sha256:1"], token: abcdef.0123456789abcdef}}
    nodeRegistration: {imagePullPolicy: IfNotPresent, kubeletExtraArgs: {v: "4"}}
`

var oldMachine0, oldMachine1 = oldMachine(0), oldMachine(1)

func oldMachine(n int) string {
	return fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: cp-%[1]d
  namespace: default
  creationTimestamp: "2026-03-01T08:00:00Z"
  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: cp, controller: true}]
spec:
  clusterName: shop
  version: v1.32.8
  bootstrap: {configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfig, name: cp-%[1]d}}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachine, name: cp-%[1]d}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: DockerMachine
metadata:
  name: cp-%[1]d
  namespace: default
  annotations: {cluster.x-k8s.io/cloned-from-name: cp, cluster.x-k8s.io/cloned-from-groupkind: DockerMachineTemplate.infrastructure.cluster.x-k8s.io}
`, n)
}

// TestOldKubeadmConfigs: what the releases before wrote, beside what they did not
// compare.
func TestOldKubeadmConfigs(t *testing.T) {
	const (
		gate    = "    featureGates: {ControlPlaneKubeletLocalMode: true}\n"
		joined  = "    controlPlane: {localAPIEndpoint: {}}\n"
		args    = ", kubeletExtraArgs: {v: \"4\"}"
		initial = "initConfiguration: {localAPIEndpoint: {}, nodeRegistration: {imagePullPolicy: IfNotPresent, kubeletExtraArgs: {v: \"4\"}}}"
		cluster = "clusterConfiguration: {apiServer: {certSANs: [localhost], timeoutForControlPlane: 20m}"
		release = "controller:v1.10.8"
	)
	for name, test := range map[string]struct {
		changes []string
		rolls   nodepool.Answer
		want    string
	}{
		"as v1.10 left them":                         {nil, nodepool.No, "Settled"},
		"as v1.11 left them":                         {[]string{joined, "", release, "controller:v1.11.2"}, nodepool.No, "Settled"},
		"as v1.11 left them, without arguments":      {[]string{joined, "", args, "", release, "controller:v1.11.2"}, nodepool.No, "Settled"},
		"as v1.8 left them, before there was a gate": {[]string{gate, ""}, nodepool.Yes, "Settled +spec.kubeadmConfigSpec.clusterConfiguration.featureGates.ControlPlaneKubeletLocalMode"},
		"the same in the middle of a rollout": {
			[]string{gate, "", oldMachine1, strings.Replace(oldMachine1, "v1.32.8", "v1.31.4", 1), "updatedReplicas: 2", "updatedReplicas: 1", "upToDateReplicas: 2", "upToDateReplicas: 1"},
			nodepool.Yes, "RollingOut spec.version spec.kubeadmConfigSpec.clusterConfiguration.featureGates.ControlPlaneKubeletLocalMode +spec.kubeadmConfigSpec.clusterConfiguration.featureGates.ControlPlaneKubeletLocalMode",
		},
		"another timeout, which moved between versions":   {[]string{cluster, strings.Replace(cluster, "20m", "10m", 1)}, nodepool.No, "Settled"},
		"init configured otherwise than join":             {[]string{initial, strings.Replace(initial, "4", "5", 1)}, nodepool.No, "Settled"},
		"a Cluster configuration that nobody compared":    {[]string{cluster, strings.Replace(cluster, "[localhost]", "[shop.example]", 1)}, nodepool.Yes, "Settled +spec.kubeadmConfigSpec.clusterConfiguration.apiServer.certSANs[0]"},
		"the same, and the engine runs":                   {[]string{cluster, strings.Replace(cluster, "[localhost]", "[shop.example]", 1), release, "controller:v1.14.2"}, nodepool.No, "WillRoll spec.kubeadmConfigSpec.clusterConfiguration.apiServer.certSANs[0]"},
		"the same, and the controllers are newer":         {[]string{cluster, strings.Replace(cluster, "[localhost]", "[shop.example]", 1), release, "controller:v1.15.0"}, nodepool.Unknown, "Settled"},
		"a KubeadmConfig is missing: nothing is promised": {[]string{"name: cp-1, namespace: default}\nspec:\n  clusterC", "name: other, namespace: default}\nspec:\n  clusterC"}, nodepool.Unknown, "Settled"},
	} {
		t.Run(name, func(t *testing.T) {
			p := explained(t, oldPlane, test.changes...)
			got := summary(p)
			for _, f := range p.Findings {
				if f.Rule == "rollout/stalled" {
					continue // the sample's machines are months old
				}
				require.Equal(t, "rollout/engine-newer", f.Rule)
				_, field, _ := strings.Cut(f.Message, "KubeadmConfig differs in ")
				got += " +" + field
			}
			assert.Equal(t, test.want, got)
			assert.Equal(t, test.rolls, p.Controllers.UpgradeRolls)
		})
	}
}

// TestOneOldMachineProvesARollout, where it is open whether the others are up to date.
func TestOneOldMachineProvesARollout(t *testing.T) {
	other := strings.NewReplacer("KubeadmControlPlane", "RKE2ControlPlane", "updatedReplicas: 2, v1beta2: {upToDateReplicas: 2, availableReplicas: 2}", "availableReplicas: 2")
	plane := other.Replace(oldPlane)
	assert.Contains(t, explained(t, plane).Candidates, Settled)
	older := other.Replace(oldMachine1)
	p := explained(t, plane, older, strings.Replace(older, "v1.32.8", "v1.31.4", 1))
	assert.Equal(t, []State{RollingOut, WillRoll, Blocked}, p.Candidates)
}

func TestControllersRelease(t *testing.T) {
	manager := "kind: Deployment\nmetadata: {name: capi-kubeadm-control-plane-controller-manager"
	for name, test := range map[string]struct {
		changes []string
		want    string
	}{
		"image":       {nil, "v1.10.8 older Deployment capi-kubeadm-control-plane-system/capi-kubeadm-control-plane-controller-manager"},
		"mirror":      {[]string{"registry.k8s.io/", "10.0.0.1:5000/k8s/", "v1.10.8", "v1.14.2_acme.1@sha256:1"}, "v1.14.2 same Deployment capi-kubeadm-control-plane-system/capi-kubeadm-control-plane-controller-manager"},
		"other place": {[]string{"name: capi-kubeadm-control-plane-controller-manager, namespace: capi-kubeadm-control-plane-system", "name: kcp, namespace: capi, labels: {cluster.x-k8s.io/provider: control-plane-kubeadm}"}, "v1.10.8 older Deployment capi/kcp"},
		"label":       {[]string{"v1.10.8", "latest", "namespace: capi-kubeadm-control-plane-system", "namespace: capi-kubeadm-control-plane-system, labels: {app.kubernetes.io/version: 1.9.1}"}, "v1.9.1 older Deployment capi-kubeadm-control-plane-system/capi-kubeadm-control-plane-controller-manager"},
		"inventory": {
			[]string{"apps/v1", "clusterctl.cluster.x-k8s.io/v1alpha3", manager, "version: v1.11.2\nkind: Provider\nmetadata: {name: control-plane-kubeadm"},
			"v1.11.2 older Provider capi-kubeadm-control-plane-system/control-plane-kubeadm",
		},
		"CRD with a release": {
			[]string{"apps/v1", "apiextensions.k8s.io/v1", manager + ", namespace: capi-kubeadm-control-plane-system", "kind: CustomResourceDefinition\nmetadata: {name: kubeadmcontrolplanes.controlplane.cluster.x-k8s.io, labels: {app.kubernetes.io/version: v1.13.0}"},
			"v1.13.0 older CustomResourceDefinition kubeadmcontrolplanes.controlplane.cluster.x-k8s.io",
		},
		"CRD without v1beta2": {
			[]string{"apps/v1", "apiextensions.k8s.io/v1", manager + ", namespace: capi-kubeadm-control-plane-system", "kind: CustomResourceDefinition\nmetadata: {name: kubeadmcontrolplanes.controlplane.cluster.x-k8s.io, labels: {cluster.x-k8s.io/v1beta1: v1beta1}"},
			" older CustomResourceDefinition kubeadmcontrolplanes.controlplane.cluster.x-k8s.io does not know v1beta2",
		},
		"nothing": {[]string{"kind: Deployment", "kind: StatefulSet"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := ""
			if c := explained(t, oldPlane, test.changes...).Controllers; c != nil {
				got = c.Version + " " + c.Age + " " + c.Basis
			}
			assert.Equal(t, test.want, got)
		})
	}
}
