name: Metal3
sources:
- repository: metal3-io/cluster-api-provider-metal3
  revision: 2f6d76b8
  files: [internal/webhooks/v1beta2, config/crd]
  compared: [Metal3Cluster, Metal3DataTemplate, Metal3MachineTemplate]
since: v1beta1
imageNames:
  Metal3MachineTemplate: [image.url]
fixedImages:
  Metal3MachineTemplate: [image]
kinds:
- kind: Metal3MachineTemplate
  group: infrastructure
  role: template
  note: The provider accepts edits of this kind.

- kind: Metal3DataTemplate
  group: infrastructure
  role: other
  defaults:
    metaData.indexes.*.step: 1
    metaData.*.*.apiGroup: ipam.metal3.io
    metaData.*.*.kind: IPPool
    networkData.links.*.*.mtu: 1500
    networkData.networks.*.*.fromPoolRef?.apiGroup: ipam.metal3.io
    networkData.networks.*.*.fromPoolRef?.kind: IPPool
    networkData.networks.*.*.routes.*.gateway.fromPoolRef?.apiGroup: ipam.metal3.io
    networkData.networks.*.*.routes.*.gateway.fromPoolRef?.kind: IPPool
  immutable:
    always: [metaData, networkData]
    pointers:
      v1beta1: [metaData, networkData, networkData.links.*.*.macAddress]
      v1beta2: [metaData, metaData.indexes.*.offset, metaData.fromHostInterfaces.*.fromBootMAC, networkData, networkData.links,
        networkData.links.*.*.macAddress, networkData.links.vlans.*.vlanID, networkData.networks, networkData.networks.*.*.routes.*.prefix,
        networkData.networks.*.*.routes.*.services, networkData.services]

- kind: Metal3Data
  group: infrastructure
  role: other
  immutable:
    always: [index, template.name, template.namespace, claim.name, claim.namespace]

- kind: Metal3DataClaim
  group: infrastructure
  role: other
  immutable:
    always: [template.name, template.namespace]

- kind: Metal3Cluster
  group: infrastructure
  role: cluster
  harmless: [cloudProviderEnabled, failureDomains, noCloudProvider]
