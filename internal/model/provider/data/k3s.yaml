name: k3s
sources:
- repository: k3s-io/cluster-api-k3s
  revision: 7ed944f
  files: [pkg/k3s/control_plane.go, pkg/k3s/config.go, pkg/machinefilters/machine_filters.go, controlplane/api/v1beta2]
- {repository: k3s-io/k3s, revision: 0aa32d5656, files: [pkg/util/args.go]}
kinds:
- kind: KThreesControlPlane
  group: controlplane
  role: controlPlane
  versions: [v1beta1, v1beta2]
  note: The provider's webhooks refuse no edit of this kind, or of a KThreesConfigTemplate.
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
  keepsEmptyLists: [kthreesConfigSpec]
  effects:
  - effect: none
    fields: [kthreesConfigSpec.version, remediationStrategy]
  - effect: replace
    fields: [version, kthreesConfigSpec]
  - effect: scheduled
    fields: [rolloutAfter]
  recorded:
  - field: kthreesConfigSpec

arguments:
- kinds: [KThreesControlPlane]
  root: kthreesConfigSpec
  documents: &documents
    drop-ins:
    - &dropIns {field: files, files: [/etc/rancher/k3s/config.yaml.d/*.yaml, /etc/rancher/k3s/config.yaml.d/*.yml], plusAppends: true}
  yaml: &yaml [*dropIns]
  components:
  - name: kube-apiserver
    from:
    - {field: serverConfig.kubeAPIServerArg}
    - {document: drop-ins, field: kube-apiserver-arg, replaces: [serverConfig.kubeAPIServerArg]}
  - name: kube-controller-manager
    from:
    # The provider appends its own --cloud-provider, which is external by default.
    - {field: serverConfig.kubeControllerManagerArgs, ignores: [cloud-provider]}
    - &cloud {field: serverConfig.cloudProviderName, flag: cloud-provider}
    - {document: drop-ins, field: kube-controller-manager-arg, replaces: [serverConfig.kubeControllerManagerArgs, serverConfig.cloudProviderName]}
  - name: kube-scheduler
    from:
    - {field: serverConfig.kubeSchedulerArgs}
    - {document: drop-ins, field: kube-scheduler-arg, replaces: [serverConfig.kubeSchedulerArgs]}
  - &kubelet
    name: kubelet
    from:
    - {field: agentConfig.kubeletArgs, ignores: [cloud-provider]}
    - *cloud
    - {document: drop-ins, field: kubelet-arg, replaces: [agentConfig.kubeletArgs, serverConfig.cloudProviderName]}
    - {field: agentConfig.nodeLabels, flag: node-labels}
    - {document: drop-ins, field: node-label, flag: node-labels, replaces: [agentConfig.nodeLabels]}

- kinds: [KThreesConfigTemplate, KThreesConfig]
  documents: *documents
  yaml: *yaml
  components: [*kubelet]
