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
    quantities:
      asDecoded: [virtualMachineTemplate.spec.dataVolumeTemplates.*.spec.*.resources.*.*,
        virtualMachineTemplate.spec.template.spec.domain.memory.guest, virtualMachineTemplate.spec.template.spec.domain.memory.maxGuest,
        virtualMachineTemplate.spec.template.spec.domain.memory.reservedOverhead.addedOverhead,
        virtualMachineTemplate.spec.template.spec.domain.resources.*.*, virtualMachineTemplate.spec.template.spec.volumes.*.*.capacity,
        virtualMachineTemplate.spec.template.spec.volumes.*.downwardAPI.fields.*.resourceFieldRef.divisor]
  defaults:
    virtualMachineBootstrapCheck?.checkStrategy: ssh
    virtualMachineTemplate.spec.template.spec.volumes.*.containerPath?.readOnly: true
  # KubeVirt selects many features with an empty map, such as `masquerade: {}`, and its switches are pointers.
  # It has hundreds of pointers, so an empty value in a field that is not listed gets a warning.
  nullable:
  - virtualMachineTemplate.spec.template.spec.domain.*.*.enabled
  - virtualMachineTemplate.spec.template.spec.domain.clock.timer.*
  - virtualMachineTemplate.spec.template.spec.domain.clock.timer.*.present
  - virtualMachineTemplate.spec.template.spec.domain.cpu.numa.guestMappingPassthrough
  - virtualMachineTemplate.spec.template.spec.domain.cpu.realtime
  - virtualMachineTemplate.spec.template.spec.domain.devices.autoattachGraphicsDevice
  - virtualMachineTemplate.spec.template.spec.domain.devices.autoattachInputDevice
  - virtualMachineTemplate.spec.template.spec.domain.devices.autoattachMemBalloon
  - virtualMachineTemplate.spec.template.spec.domain.devices.autoattachPodInterface
  - virtualMachineTemplate.spec.template.spec.domain.devices.autoattachSerialConsole
  - virtualMachineTemplate.spec.template.spec.domain.devices.autoattachVSOCK
  - virtualMachineTemplate.spec.template.spec.domain.devices.blockMultiQueue
  - virtualMachineTemplate.spec.template.spec.domain.devices.disks.*.dedicatedIOThread
  - virtualMachineTemplate.spec.template.spec.domain.devices.disks.*.shareable
  - virtualMachineTemplate.spec.template.spec.domain.devices.interfaces.*.bridge
  - virtualMachineTemplate.spec.template.spec.domain.devices.interfaces.*.masquerade
  - virtualMachineTemplate.spec.template.spec.domain.devices.interfaces.*.sriov
  - virtualMachineTemplate.spec.template.spec.domain.devices.logSerialConsole
  - virtualMachineTemplate.spec.template.spec.domain.devices.networkInterfaceMultiqueue
  - virtualMachineTemplate.spec.template.spec.domain.devices.rng
  - virtualMachineTemplate.spec.template.spec.domain.devices.tpm
  - virtualMachineTemplate.spec.template.spec.domain.devices.tpm.persistent
  - virtualMachineTemplate.spec.template.spec.domain.devices.useVirtioTransitional
  - virtualMachineTemplate.spec.template.spec.domain.features.hyperv.*
  - virtualMachineTemplate.spec.template.spec.domain.features.hyperv.*.enabled
  - virtualMachineTemplate.spec.template.spec.domain.features.smm
  - virtualMachineTemplate.spec.template.spec.domain.firmware.bootloader.*
  - virtualMachineTemplate.spec.template.spec.domain.firmware.bootloader.*.*
  - virtualMachineTemplate.spec.template.spec.domain.launchSecurity.*
  - virtualMachineTemplate.spec.template.spec.networks.*.pod
  - virtualMachineTemplate.spec.template.spec.*.*.downwardMetrics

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
