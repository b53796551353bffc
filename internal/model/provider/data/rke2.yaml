name: RKE2
sources:
- repository: rancher/cluster-api-provider-rke2
  revision: c8a3286
  files: [pkg/rke2/control_plane.go, pkg/rke2/machine_filters.go, controlplane/api/v1beta2]
kinds:
- kind: RKE2ControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1beta1, v1beta2]
  note: >-
    Downgrades and skipped minors are accepted. The top-level `infrastructureRef` of v1beta1 counts only
    if `machineTemplate` has none, as in v0.21; later releases ignore it.
  defaults: &defaults {agentConfig.format: cloud-config}
  formats: &formats {agentConfig.additionalUserData.data.*: yaml}
  nullable: [gzipUserData, agentConfig.nodeAnnotations.*, agentConfig.additionalUserData.data.*, agentConfig.ntp,
    agentConfig.ntp.enabled, agentConfig.kubelet, agentConfig.kubeProxy, "*.*.extraEnv.*", "*.*.extraMounts.*",
    privateRegistriesConfig.*.*, privateRegistriesConfig.mirrors.*.rewrite.*, serverConfig.secretsEncryption,
    serverConfig.kubeAPIServer, serverConfig.kubeControllerManager, serverConfig.kubeScheduler,
    serverConfig.cloudControllerManager, serverConfig.etcd.customConfig, serverConfig.etcd.customConfig.*.*,
    serverConfig.etcd.backupConfig.disableAutomaticSnapshots]
  sensitive: [extraArgs, extraEnv]
  effects:
  - effect: replace
    fields: [version]
    note: including the `+rke2rN` suffix
  - effect: replace
    fields: [serverConfig, agentConfig, files, preRKE2Commands, postRKE2Commands, privateRegistriesConfig, gzipUserData]
  - effect: none
    fields: [rolloutStrategy, remediationStrategy, registrationMethod, registrationAddress, manifestsConfigMapReference,
      nodeDrainTimeout]
  updateHook: CanUpdateMachine
  recorded:
  - {field: serverConfig, annotation: controlplane.cluster.x-k8s.io/rke2-server-configuration}
  - inline: [agentConfig, files, preRKE2Commands, postRKE2Commands, privateRegistriesConfig, gzipUserData]
    mutatedIf: cluster-api.cattle.io/turtles-system-agent
  immutable: &immutable
    onceSet: [registrationMethod]
  refused:
  - field: replicas
    when: self.replicas < 1
    message: must be at least 1
  - field: version
    when: '!self.version.matches(r"v\d\.\d{2}\.\d+\+rke2r\d|^$")'
    message: must be an RKE2 release such as v1.32.1+rke2r1
  - field: rolloutStrategy
    when: '!has(self.rolloutStrategy) && !has(self.?agentConfig.version)' # only v1alpha1 has the latter
    message: is required
    manifestOnly: true
  - &multus
    field: serverConfig.cni
    when: self.serverConfig.cniMultusEnable && self.serverConfig.?cni.orValue("") == ""
    message: is required with cniMultusEnable

- kind: RKE2ControlPlaneTemplate
  group: controlplane
  role: template
  immutable: *immutable
  refused: [*multus]

- kind: RKE2ConfigTemplate
  group: bootstrap
  role: template
  note: Accepts edits.
  defaults: *defaults
  formats: *formats
