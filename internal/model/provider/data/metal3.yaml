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
    exceptWhen:
    - field: networkData.networks.*.*.fromPoolRef
      when: >-
        ["ipv4", "ipv6"].all(family, self.networkData.networks[?family].orValue([]).all(i, n,
        cel.bind(old, oldSelf.networkData.networks[family][i],
        n.?fromPoolRef == old.?fromPoolRef || n.?fromPoolRef.name.orValue("") + old.?fromPoolRef.name.orValue("") == "")))
      message: if the reference has no name before and after it
    pointers:
      v1beta1: [metaData, networkData, networkData.links.*.*.macAddress]
      v1beta2: [metaData, metaData.indexes.*.offset, metaData.fromHostInterfaces.*.fromBootMAC, networkData, networkData.links,
        networkData.links.*.*.macAddress, networkData.links.vlans.*.vlanID, networkData.networks, networkData.networks.*.*.routes.*.prefix,
        networkData.networks.*.*.routes.*.services, networkData.services]
  mayBeRefused:
  - field: networkData.networks
    when: >-
      object.apiVersion.endsWith("/v1beta1") && ["ipv4", "ipv6"].exists(family,
      object.spec.networkData.networks[family].exists(i, n,
      !has(n.fromPoolRef.apiGroup) && has(oldObject.spec.networkData.networks[family][i].fromPoolRef.apiGroup)))
    message: the field is immutable, and the apiGroup of fromPoolRef has no default in v1beta1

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
