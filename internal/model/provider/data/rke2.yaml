name: RKE2
sources:
- repository: rancher/cluster-api-provider-rke2
  revision: v0.27.4
  files: [controlplane/api/v1beta2]
- repository: rancher/cluster-api-provider-rke2
  revision: c8a3286
  files: [pkg/rke2/control_plane.go, pkg/rke2/machine_filters.go, pkg/rke2/config.go, controlplane/api/v1beta2]
  compared: [RKE2ConfigTemplate, RKE2ControlPlane, RKE2ControlPlaneTemplate]
  comparedEffects: [RKE2ControlPlane]
- {repository: rancher/rke2, revision: 6ce1a8019, files: [pkg/executor/staticpod, pkg/logging, pkg/cli/cmds/root.go]}
kinds:
- kind: RKE2ControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1beta1, v1beta2]
  note: >-
    The provider accepts downgrades and skipped minor versions. In v1beta1, `check` uses the top-level
    `infrastructureRef` only if `machineTemplate` has no such reference, as provider v0.21 does. Later releases of the
    provider ignore the top-level field.
  defaults: &defaults {agentConfig.format: cloud-config}
  formats: &formats {agentConfig.additionalUserData.data.*: yaml}
  nullable: [gzipUserData, agentConfig.nodeAnnotations.*, agentConfig.additionalUserData.data.*, agentConfig.ntp,
    agentConfig.ntp.enabled, agentConfig.kubelet, agentConfig.kubeProxy, "*.*.extraEnv.*", "*.*.extraMounts.*",
    privateRegistriesConfig.*.*, privateRegistriesConfig.mirrors.*.rewrite.*, serverConfig.secretsEncryption,
    serverConfig.kubeAPIServer, serverConfig.kubeControllerManager, serverConfig.kubeScheduler,
    serverConfig.cloudControllerManager, serverConfig.etcd.customConfig, serverConfig.etcd.customConfig.*.*,
    serverConfig.etcd.backupConfig.disableAutomaticSnapshots, serverConfig.etcd.backupConfig.s3.endpointCAsecret,
    serverConfig.etcd.backupConfig.s3.s3CredentialSecret, serverConfig.auditPolicySecret, serverConfig.cloudProviderConfigMap,
    serverConfig.externalDatastoreSecret, serverConfig.secretsEncryption.encryptionKeySecret, agentConfig.resolvConf,
    agentConfig.imageCredentialProviderConfigMap, files.*.contentFrom]
  sensitive: [extraArgs, extraEnv]
  effects:
  - effect: replace
    fields: [version]
    note: Changing only the `+rke2rN` suffix of the version also replaces machines.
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
  # The webhook checks these only if one of the three values changes, so that an existing object can still be edited.
  mayBeRefused:
  - field: replicas
    when: >-
      int(self.replicas) % 2 == 0 && !has(self.?serverConfig.externalDatastoreSecret) && (!has(oldObject.spec) ||
      self.?replicas != oldSelf.?replicas || has(oldSelf.?serverConfig.externalDatastoreSecret) ||
      self.?rolloutStrategy.rollingUpdate.maxSurge != oldSelf.?rolloutStrategy.rollingUpdate.maxSurge)
    message: from v0.26.0 of the provider on, the number cannot be even with embedded etcd
  - field: rolloutStrategy.rollingUpdate.maxSurge
    when: >-
      cel.bind(surge, self.rolloutStrategy.rollingUpdate.maxSurge,
      (string(surge).endsWith("%") ? 0 : int(surge)) > 1 ||
      (string(surge).endsWith("%") || int(surge) == 0) && self.?replicas.orValue(1) < 3) && (!has(oldObject.spec) ||
      self.?replicas != oldSelf.?replicas ||
      has(self.?serverConfig.externalDatastoreSecret) != has(oldSelf.?serverConfig.externalDatastoreSecret) ||
      self.?rolloutStrategy.rollingUpdate.maxSurge != oldSelf.?rolloutStrategy.rollingUpdate.maxSurge)
    message: from v0.26.0 of the provider on, it must be 1, or 0 with at least three replicas

- kind: RKE2ControlPlaneTemplate
  group: controlplane
  role: template
  immutable: *immutable
  refused: [*multus]

- kind: RKE2ConfigTemplate
  group: bootstrap
  role: template
  note: The provider accepts edits of this kind.
  defaults: *defaults
  formats: *formats

arguments:
- kinds: [RKE2ControlPlane]
  documents: &documents
    drop-ins:
    - &dropIns {field: files, files: [/etc/rancher/rke2/config.yaml.d/*.yaml, /etc/rancher/rke2/config.yaml.d/*.yml], plusAppends: true}
  yaml: &yaml [*dropIns, {field: agentConfig.additionalUserData.config}]
  components:
  - name: kube-apiserver
    version: [{field: serverConfig.kubeAPIServer.overrideImage}]
    from:
    - {field: serverConfig.kubeAPIServer.extraArgs}
    - {document: drop-ins, field: kube-apiserver-arg, replaces: [serverConfig.kubeAPIServer.extraArgs]}
  - name: kube-controller-manager
    version: [{field: serverConfig.kubeControllerManager.overrideImage}]
    from:
    # RKE2 translates these names.
    - {field: serverConfig.cloudProviderName, flag: cloud-provider, ignores: [aws, harvester, ovirt, rancher-vsphere]}
    - {field: serverConfig.kubeControllerManager.extraArgs}
    - {document: drop-ins, field: kube-controller-manager-arg, replaces: [serverConfig.kubeControllerManager.extraArgs]}
  - name: kube-scheduler
    version: [{field: serverConfig.kubeScheduler.overrideImage}]
    from:
    - {field: serverConfig.kubeScheduler.extraArgs}
    - {document: drop-ins, field: kube-scheduler-arg, replaces: [serverConfig.kubeScheduler.extraArgs]}
  - &kubelet
    name: kubelet
    from:
    - field: agentConfig.kubelet.extraArgs
      # RKE2 writes the kubelet's log itself.
      ignores: &klog [add-dir-header, alsologtostderr, log-backtrace-at, log-dir, log-file, log-file-max-size, logtostderr,
        one-output, skip-headers, skip-log-headers, stderrthreshold]
    - {document: drop-ins, field: kubelet-arg, ignores: *klog, replaces: [agentConfig.kubelet.extraArgs]}
    - {field: agentConfig.nodeLabels, flag: node-labels}
    - {document: drop-ins, field: node-label, flag: node-labels, replaces: [agentConfig.nodeLabels]}

- kinds: [RKE2ConfigTemplate, RKE2Config]
  documents: *documents
  yaml: *yaml
  components: [*kubelet]
