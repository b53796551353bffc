name: Proxmox
sources:
- repository: ionos-cloud/cluster-api-provider-proxmox
  revision: 38e3ded
  files: [internal/webhook, config/crd]
  compared: [ProxmoxCluster, ProxmoxClusterTemplate, ProxmoxMachineTemplate (v1alpha2)]
imageNames:
  ProxmoxMachineTemplate: [templateSelector.matchTags]
fixedImages:
  ProxmoxMachineTemplate: [templateID, templateSelector]
kinds:
- kind: ProxmoxMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    templateMetadata: true
    mutableVersions: [v1alpha1]
    pointers:
      v1alpha2: [templateID, description, pool, snapName, storage, virtualMachineID, memoryMiB, disks, network.networkDevices.*.defaultIPv4,
        network.networkDevices.*.defaultIPv6, network.*.*.routes.*.*, network.*.*.routingPolicy.*.*, checks, checks.*,
        metadataSettings.providerIDInjection]
  refused:
  - field: disks.bootVolume
    when: object.apiVersion.endsWith("/v1alpha1") && object.apiVersion == oldObject.apiVersion && self.disks.bootVolume != oldSelf.disks.bootVolume
    message: field is immutable, also in v1alpha1
  note: The provider refuses edits of this kind since its release v0.8.0, which introduced the API version v1alpha2.
  defaults:
    full: true
    network.networkDevices.*.model: virtio
    network.networkDevices.*.name: net0
    templateSelector?.matchPolicy: exact

- kind: ProxmoxCluster
  group: infrastructure
  role: cluster
  harmless: [allowedNodes, cloneSpec, dnsServers, externalManagedControlPlane, ipv4Config, ipv6Config, schedulerHints, zoneConfig]
  immutable: &cloneSpec
    whileSet: [cloneSpec.machineSpec.*.disks.bootVolume]

- kind: ProxmoxClusterTemplate
  group: infrastructure
  role: template
  immutable: *cloneSpec

- kind: ProxmoxMachine
  group: infrastructure
  role: other
  immutable:
    always: [tags]
    whileSet: [disks.bootVolume]
