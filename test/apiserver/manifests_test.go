package apiserver

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const azureGroup = "/subscriptions/00000000-0000-4000-8000-000000000001/resourceGroups/shop/providers/"

// platforms are the platform blocks of a HostedCluster and of its pool. They omit whatever
// has a default.
var platforms = map[string][2]string{
	"AWS": {
		"aws: {region: eu-west-1, rolesRef: {controlPlaneOperatorARN: a, imageRegistryARN: b, ingressARN: c, kubeCloudControllerARN: d, networkARN: e, nodePoolManagementARN: f, storageARN: g}}",
		"aws: {instanceType: m6i.large, subnet: {id: subnet-1}, rootVolume: {size: 120, type: gp3}, placement: {capacityReservation: {id: cr-0123456789abcdef0}}}",
	},
	"Agent": {"agent: {agentNamespace: agents}", "agent: {agentLabelSelector: {matchLabels: {rack: a}}}"},
	"Azure": {"", "azure: {vmSize: Standard_D4s_v5, osDisk: {sizeGiB: 120}, diagnostics: {}, image: {type: AzureMarketplace, azureMarketplace: {}}, " +
		"subnetID: " + azureGroup + "Microsoft.Network/virtualNetworks/shop/subnets/one}"},
	"IBMCloud":  {"ibmcloud: {providerType: UPI}", "ibmcloud: {providerType: UPI}"},
	"KubeVirt":  {"kubevirt: {baseDomainPassthrough: true, storageDriver: {}}", "kubevirt: {compute: {cores: 4}, hostDevices: [{deviceName: example.com/gpu}]}"},
	"None":      {},
	"OpenStack": {"openstack: {identityRef: {name: clouds, cloudName: main}}", "openstack: {flavor: large, additionalPorts: [{vnicType: direct}]}"},
	"PowerVS":   {"", "powervs: {memoryGiB: 64}"},
}

// hosted is a HostedCluster with one NodePool.
func hosted(platform string) string {
	return fmt.Sprintf(`apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: %[1]s}
spec:
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.5-multi"}
  pullSecret: {name: pull}
  fips: false
  dns: {baseDomain: example.com}
  networking: {apiServer: {port: 6443}}
  platform: {type: %[2]s, %[3]s}
  services:
  - {service: APIServer, servicePublishingStrategy: {type: LoadBalancer}}
  - {service: OAuthServer, servicePublishingStrategy: {type: Route}}
  - {service: Konnectivity, servicePublishingStrategy: {type: Route}}
  - {service: Ignition, servicePublishingStrategy: {type: Route}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: %[1]s}
spec:
  clusterName: %[1]s
  replicas: 3
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.5-multi"}
  management: {upgradeType: Replace}
  platform: {type: %[2]s, %[4]s}
`, strings.ToLower(platform), platform, platforms[platform][0], platforms[platform][1])
}

// allManifests has every platform and the objects of Cluster API.
func allManifests(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile("testdata/cluster-api.yaml")
	require.NoError(t, err)
	all := []string{string(text)}
	for _, platform := range slices.Sorted(maps.Keys(platforms)) {
		all = append(all, hosted(platform))
	}
	return strings.Join(all, "---\n")
}
