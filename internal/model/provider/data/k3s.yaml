name: k3s
sources:
- repository: k3s-io/cluster-api-k3s
  revision: 7ed944f
  files: [pkg/k3s/control_plane.go, pkg/machinefilters/machine_filters.go, controlplane/api/v1beta2]
kinds:
- kind: KThreesControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1beta1, v1beta2]
  note: The webhooks refuse nothing, and KThreesConfigTemplate accepts edits.
  moved:
  - {from: infrastructureTemplate, to: machineTemplate.spec.infrastructureRef, in: [v1beta1]}
  - {from: upgradeAfter, to: rolloutAfter, in: [v1beta1]}
  - {from: nodeDrainTimeout, to: machineTemplate.nodeDrainTimeout, in: [v1beta1]}
  - from: kthreesConfigSpec.serverConfig.disableExternalCloudProvider
    to: kthreesConfigSpec.serverConfig.disableExternalCloudProvider
    in: [v1beta1]
    implies: {kthreesConfigSpec.serverConfig.disableCloudController: false, kthreesConfigSpec.serverConfig.cloudProviderName: ""}
  defaults:
    kthreesConfigSpec.serverConfig.disableCloudController: true
    kthreesConfigSpec.serverConfig.cloudProviderName: external
  nullable: [kthreesConfigSpec.serverConfig.cloudProviderName]
  effects:
  - effect: none
    fields: [kthreesConfigSpec.version, remediationStrategy]
  - effect: replace
    fields: [version, kthreesConfigSpec]
  - effect: scheduled
    fields: [rolloutAfter]
  recorded:
  - field: kthreesConfigSpec
