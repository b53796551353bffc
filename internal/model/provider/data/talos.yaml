name: Talos
sources:
- repository: siderolabs/cluster-api-control-plane-provider-talos
  revision: 97b33e7
  files: [controllers/controlplane.go, api/v1alpha3/taloscontrolplane_webhook.go]
- repository: siderolabs/cluster-api-bootstrap-provider-talos
  revision: e21a01e
  files: [api/v1beta1]
kinds:
- kind: TalosControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1alpha3]
  note: Nothing is updated in place. Downgrades and skipped minors are accepted.
  moved:
  - {from: infrastructureTemplate, to: machineTemplate.spec.infrastructureRef}
  formats: {version: version, controlPlaneConfig.controlplane.configPatches.*.value: json}
  sensitive: [configPatches, strategicPatches, data]
  effects:
  - effect: replace
    fields: [version, controlPlaneConfig.controlplane]
  - effect: none
    fields: [controlPlaneConfig.init, rolloutStrategy]
  strategy: rolloutStrategy.type
  recorded:
  - field: controlPlaneConfig.controlplane
  refused:
  - field: rolloutStrategy.type
    when: '!(self.rolloutStrategy.type in ["", "RollingUpdate", "OnDelete"])'
    message: must be RollingUpdate or OnDelete

- kind: TalosConfigTemplate
  group: bootstrap
  role: template
  formats: {configPatches.*.value: json}
  immutable: {always: ["*"]}

- kind: TalosConfig
  group: bootstrap
  role: other
  formats: {configPatches.*.value: json}
  immutable: {always: ["*"]}
