name: k0smotron
sources:
- repository: k0sproject/k0smotron
  revision: v2.3.5
  files: [internal/controller/controlplane, api/controlplane/v1beta2]
- repository: k0sproject/k0smotron
  revision: 3897bbe6
  files: [internal/controller/controlplane, internal/controller/bootstrap, api/controlplane/v1beta2]
  compared: [K0sControlPlane, K0smotronControlPlane, K0sWorkerConfigTemplate]
  comparedEffects: [K0sControlPlane]
- {repository: k0sproject/k0s, revision: dff90cee9a, files: [pkg/component/controller, pkg/component/worker/kubelet.go]}
kinds:
- kind: K0sControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1beta1, v1beta2]
  note: A version without a suffix counts as having the suffix `+k0s.0`. The provider accepts downgrades.
  moved:
  - {from: machineTemplate.infrastructureRef, to: machineTemplate.spec.infrastructureRef, overwrites: true}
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
  nullable: [k0sConfigSpec.secretMetadata, k0sConfigSpec.secretMetadata.*.*, k0sConfigSpec.provisioner.customUserDataRef,
    k0sConfigSpec.files.*.contentFrom]
  keepsEmptyLists: [k0sConfigSpec.args, k0sConfigSpec.files, k0sConfigSpec.preK0sCommands, k0sConfigSpec.postK0sCommands]
  sensitive: [args, downloadURL]
  effects:
  - effect: inPlace
    fields: [version, k0sConfigSpec.downloadURL]
    when: self.updateStrategy == "InPlace"
    note: >-
      This row applies only with `updateStrategy: InPlace`. k0s restarts on each machine, and control plane nodes that
      are also workers are drained. Before v2.3.4, a new `downloadURL` replaces the machines.
  - effect: unknown
    fields: [k0sConfigSpec.k0s.spec.api, k0sConfigSpec.k0s.spec.storage, k0sConfigSpec.k0s.spec.network.controlPlaneLoadBalancing]
    note: >-
      From v2.3.5 on, the provider replaces the machines. Earlier releases replace only Machines that a release before
      v1.10.0 created, and the upgrade to v2.3.5 then replaces the others.
    advice: >-
      plan for a rollout, because k0smotron v2.3.5 and later replace the machines for this edit; with an earlier release,
      they are replaced at the latest when you upgrade k0smotron
  - effect: none
    fields: [k0sConfigSpec.k0s]
    note: The provider applies the edit to the running cluster.
  - effect: replace
    fields: [version, k0sConfigSpec]
  - effect: none
    fields: [updateStrategy, kubeconfigSecretMetadata, remediation]
  losesData:
  - field: k0sConfigSpec.args
    when: >-
      self.k0sConfigSpec.args.exists(a, a in ["--single", "--single=true"]) &&
      !self.k0sConfigSpec.?k0s.spec.storage.etcd.externalCluster.hasValue() &&
      !self.k0sConfigSpec.?k0s.spec.storage.kine.dataSource.orValue("").matches("^(mysql|postgres|postgresql)://")
    message: k0s runs with `--single`, so the data is on the only controller, which no new controller can join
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

arguments:
- kinds: [K0sControlPlane]
  root: k0sConfigSpec
  components:
  - name: kube-apiserver
    from:
    - {field: k0s.spec.api.extraArgs}
    - {field: k0s.spec.featureGates, flag: feature-gates}
    - {field: k0s.spec.api.rawArgs}
  - name: kube-controller-manager
    from:
    - {field: args, option: kube-controller-manager-extra-args}
    - {field: k0s.spec.controllerManager.extraArgs}
    - {field: k0s.spec.featureGates, flag: feature-gates}
    - {field: k0s.spec.controllerManager.rawArgs}
  - name: kube-scheduler
    from:
    - {field: k0s.spec.scheduler.extraArgs}
    - {field: k0s.spec.featureGates, flag: feature-gates}
    - {field: k0s.spec.scheduler.rawArgs}
  - name: kubelet
    when: self.args.exists(a, a in ["--enable-worker", "--enable-worker=true", "--single"])
    note: k0s runs a kubelet on the control plane only with `--enable-worker` or `--single`
    from:
    - {field: k0s.spec.featureGates, flag: feature-gates}
    - &labels {field: args, option: labels, flag: node-labels}
    - &kubeletArguments {field: args, option: kubelet-extra-args}

- kinds: [K0smotronControlPlane]
  components:
  - name: kube-apiserver
    from:
    - {field: k0sConfig.spec.api.extraArgs}
    - {field: k0sConfig.spec.featureGates, flag: feature-gates}
    - {field: k0sConfig.spec.api.rawArgs}
  - name: kube-controller-manager
    from:
    - {field: controlPlaneFlags, option: kube-controller-manager-extra-args}
    - {field: controllerPlaneFlags, option: kube-controller-manager-extra-args}
    - {field: k0sConfig.spec.controllerManager.extraArgs}
    - {field: k0sConfig.spec.featureGates, flag: feature-gates}
    - {field: k0sConfig.spec.controllerManager.rawArgs}
  - name: kube-scheduler
    from:
    - {field: k0sConfig.spec.scheduler.extraArgs}
    - {field: k0sConfig.spec.featureGates, flag: feature-gates}
    - {field: k0sConfig.spec.scheduler.rawArgs}

- kinds: [K0sWorkerConfigTemplate, K0sWorkerConfig]
  components:
  - name: kubelet
    version: [{field: version}]
    from: [*labels, *kubeletArguments]
