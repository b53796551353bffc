name: KubeVirt
sources:
- repository: kubernetes-sigs/cluster-api-provider-kubevirt
  revision: 0eadfed
  files: [pkg/webhookhandler, config/crd]
  compared: [KubevirtCluster, KubevirtClusterTemplate, KubevirtMachineTemplate]
imageNames:
  KubevirtMachineTemplate: [virtualMachineTemplate.spec.template.spec.volumes.*.containerDisk.image,
    virtualMachineTemplate.spec.dataVolumeTemplates.*.spec.source.http.url,
    virtualMachineTemplate.spec.dataVolumeTemplates.*.spec.source.pvc.name,
    virtualMachineTemplate.spec.dataVolumeTemplates.*.spec.source.registry.url]
fixedImages:
  KubevirtMachineTemplate: [virtualMachineTemplate.spec.template.spec.volumes.*.containerDisk.image,
    virtualMachineTemplate.spec.dataVolumeTemplates.*.spec.source]
kinds:
- kind: KubevirtMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    # No webhook rewrites quantities, and the validating one compares their spelling, so 8192Mi differs from 8Gi.
    exceptWhen:
    - field: virtualMachineTemplate.spec.template.spec.domain.resources
      when: >-
        cel.bind(a, self.virtualMachineTemplate.spec.template.spec.domain.resources,
        cel.bind(b, oldSelf.virtualMachineTemplate.spec.template.spec.domain.resources,
        a.?overcommitGuestOverhead == b.?overcommitGuestOverhead && ["limits", "requests"].all(section, a[?section] == b[?section]
        || size(a[section]) == size(b[section]) && a[section].all(key, string(a[section][key]) == string(b[section][key])))))
      message: if it only adds or removes the quotes around a number
  defaults:
    virtualMachineBootstrapCheck?.checkStrategy: ssh
    virtualMachineTemplate.spec.template.spec.volumes.*.containerPath?.readOnly: true
  # KubeVirt selects many features with an empty map, such as `masquerade: {}`.
  nullable: [virtualMachineTemplate.spec.template.spec.domain.devices.rng, virtualMachineTemplate.spec.template.spec.domain.devices.tpm,
    virtualMachineTemplate.spec.template.spec.domain.devices.interfaces.*.bridge,
    virtualMachineTemplate.spec.template.spec.domain.devices.interfaces.*.masquerade,
    virtualMachineTemplate.spec.template.spec.domain.devices.interfaces.*.sriov,
    virtualMachineTemplate.spec.template.spec.domain.firmware.bootloader.*, virtualMachineTemplate.spec.template.spec.networks.*.pod]

- kind: KubevirtClusterTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    templateMetadata: true

- kind: KubevirtCluster
  group: infrastructure
  role: cluster
  harmless: [controlPlaneServiceTemplate, sshKeys]
