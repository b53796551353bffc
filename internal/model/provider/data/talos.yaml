name: Talos
sources:
- repository: siderolabs/cluster-api-control-plane-provider-talos
  revision: v0.6.0
  files: [api/v1beta1]
- repository: siderolabs/cluster-api-control-plane-provider-talos
  revision: 97b33e7
  files: [controllers/controlplane.go, api/v1alpha3/taloscontrolplane_webhook.go]
  comparedEffects: [TalosControlPlane]
- repository: siderolabs/cluster-api-bootstrap-provider-talos
  revision: e21a01e
  files: [api/v1beta1, controllers/talosconfig_controller.go]
- {repository: siderolabs/talos, revision: ad8823176, files: [pkg/machinery/config, internal/app/machined/pkg/controllers/k8s]}
kinds:
- kind: TalosControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1alpha3, v1beta1]
  note: >-
    The provider of Sidero Labs never updates machines in place. It accepts downgrades and skipped minor versions. The
    fork of sidero-community is not described, so its own fields have an unknown effect.
  moved:
  - {from: infrastructureTemplate, to: machineTemplate.spec.infrastructureRef}
  formats: {version: version, controlPlaneConfig.controlplane.configPatches.*.value: json}
  keepsEmptyLists: [controlPlaneConfig.controlplane]
  storageVersions: [v1alpha3, v1beta1]
  sensitive: [configPatches, strategicPatches, data]
  effects:
  - effect: replace
    fields: [version, controlPlaneConfig.controlplane]
  - effect: none
    fields: [controlPlaneConfig.init, rolloutStrategy, minReadySeconds, machineNamingStrategy]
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
  immutable: &immutable {always: ["*"], pointers: {v1alpha3: [], v1beta1: []}}

- kind: TalosConfig
  group: bootstrap
  role: other
  formats: {configPatches.*.value: json}
  sensitive: [configPatches, strategicPatches, data]
  immutable: *immutable

arguments:
- kinds: [TalosControlPlane]
  root: controlPlaneConfig.controlplane
  documents: &documents
    machine configuration:
    - {field: data, byKind: true}
    - {field: configPatches}
    - {field: strategicPatches, byKind: true}
  yaml: &yaml [{field: data}, {field: strategicPatches}]
  components:
  - name: kube-apiserver
    version:
    - {document: machine configuration, field: cluster.apiServer.image}
    - {document: machine configuration, field: KubeAPIServerConfig.image}
    from:
    - {document: machine configuration, field: cluster.apiServer.extraArgs}
    - {document: machine configuration, field: KubeAPIServerConfig.extraArgs}
  - name: kube-controller-manager
    version:
    - {document: machine configuration, field: cluster.controllerManager.image}
    - {document: machine configuration, field: KubeControllerManagerConfig.image}
    from:
    - {document: machine configuration, field: cluster.controllerManager.extraArgs}
    - {document: machine configuration, field: KubeControllerManagerConfig.extraArgs}
  - name: kube-scheduler
    version:
    - {document: machine configuration, field: cluster.scheduler.image}
    - {document: machine configuration, field: KubeSchedulerConfig.image}
    from:
    - {document: machine configuration, field: cluster.scheduler.extraArgs}
    - {document: machine configuration, field: KubeSchedulerConfig.extraArgs}
  - &kubelet
    name: kubelet
    version:
    - {document: machine configuration, field: machine.kubelet.image}
    - {document: machine configuration, field: KubeletConfig.image}
    from:
    - {document: machine configuration, field: machine.kubelet.extraConfig, kubeletConfiguration: true}
    - {document: machine configuration, field: KubeletConfig.config, kubeletConfiguration: true}
    - {document: machine configuration, field: machine.kubelet.extraArgs}
    - {document: machine configuration, field: KubeletConfig.extraArgs}

- kinds: [TalosConfigTemplate, TalosConfig]
  documents: *documents
  yaml: *yaml
  components: [*kubelet]
