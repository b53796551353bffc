name: k0smotron
sources:
- repository: k0sproject/k0smotron
  revision: 3897bbe6
  files: [internal/controller/controlplane, api/controlplane/v1beta2]
kinds:
- kind: K0sControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1beta1, v1beta2]
  note: A version without a suffix means `+k0s.0`. Downgrades are accepted.
  moved:
  - {from: k0sConfigSpec.preStartCommands, to: k0sConfigSpec.preK0sCommands, in: [v1beta1]}
  - {from: k0sConfigSpec.postStartCommands, to: k0sConfigSpec.postK0sCommands, in: [v1beta1]}
  - {from: k0sConfigSpec.customUserDataRef, to: k0sConfigSpec.provisioner.customUserDataRef, in: [v1beta1]}
  - from: k0sConfigSpec.ignition
    to: k0sConfigSpec.provisioner.ignition
    in: [v1beta1]
    implies: {k0sConfigSpec.provisioner.type: ignition}
  defaults:
    updateStrategy: InPlace
    k0sConfigSpec.k0sInstallDir: /usr/local/bin
    k0sConfigSpec.downloadURL: https://get.k0s.sh
    k0sConfigSpec.provisioner.type: cloud-config
    k0sConfigSpec.provisioner.platform: linux
    k0sConfigSpec.tunneling.mode: tunnel
    k0sConfigSpec.tunneling.serverNodePort: 31700
    k0sConfigSpec.tunneling.tunnelingNodePort: 31443
  formats: {version: version}
  versionSuffix: +k0s.0
  nullable: [k0sConfigSpec.secretMetadata, k0sConfigSpec.secretMetadata.*.*]
  sensitive: [args, downloadURL]
  effects:
  - effect: inPlace
    fields: [version]
    when: self.updateStrategy == "InPlace"
    note: "with `updateStrategy: InPlace`: k0s restarts, and controllers that are also workers are drained"
  - effect: none
    fields: [k0sConfigSpec.k0s]
    note: patched into the running cluster, except storage and control plane load balancing
  - effect: replace
    fields: [version, k0sConfigSpec]
  - effect: none
    fields: [updateStrategy, kubeconfigSecretMetadata]
  recorded:
  - {field: k0sConfigSpec, annotation: k0s.controlplane.cluster.x-k8s.io/k0s-config}
  refused:
  - &skew
    field: version
    when: minor(self.version) > minor(oldSelf.version) + 1
    message: cannot be raised by more than one minor version
    manifestOnly: true
  - field: updateStrategy
    when: self.updateStrategy == "Recreate" && "--single" in self.k0sConfigSpec.args
    message: cannot be Recreate when k0s runs with --single
  - field: k0sConfigSpec.provisioner
    when: self.k0sConfigSpec.provisioner.platform == "windows" || self.k0sConfigSpec.provisioner.type.startsWith("powershell")
    message: cannot be Windows or PowerShell in a control plane

- kind: K0smotronControlPlane
  group: controlplane
  role: hostedControlPlane
  versions: [v1beta1, v1beta2]
  harmless: ["*"]
  defaults: {replicas: 1}
  refused:
  - *skew
  - field: replicas
    when: self.storage.type == "nats" && self.replicas != oldSelf.replicas
    message: cannot change with NATS storage
