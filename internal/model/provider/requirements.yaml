# What a new machine needs besides its templates. requirements.go documents the keys.
# Fields start at spec, or at spec.template.spec in a template.

content:
# kubernetes-sigs/cluster-api v1.14.2, bootstrap/kubeadm/reconcilers/kubeadmconfig
- kinds: {KubeadmConfig: "", KubeadmConfigTemplate: "", KubeadmControlPlane: kubeadmConfigSpec}
  references:
  - {field: files.*.contentFrom.secret, kind: Secret}
  - {field: users.*.passwdFrom.secret, kind: Secret}

# kubernetes-sigs/cluster-api-provider-aws, bootstrap/eks/controllers/file_resolver.go. It does not read passwdFrom.
# k3s-io/cluster-api-k3s, bootstrap/controllers
- kinds: {EKSConfig: "", EKSConfigTemplate: "", NodeadmConfig: "", NodeadmConfigTemplate: "",
    KThreesConfig: "", KThreesConfigTemplate: "", KThreesControlPlane: kthreesConfigSpec}
  references:
  - {field: files.*.contentFrom.secret, kind: Secret}

# k0sproject/k0smotron, internal/controller/bootstrap
- kinds: {K0sWorkerConfig: "", K0sWorkerConfigTemplate: "", K0sControlPlane: k0sConfigSpec}
  references:
  - {field: files.*.contentFrom.secretRef, kind: Secret}
  - {field: files.*.contentFrom.configMapRef, kind: ConfigMap}
  - {field: provisioner.customUserDataRef.secretRef, kind: Secret}
  - {field: provisioner.customUserDataRef.configMapRef, kind: ConfigMap}
  - {field: customUserDataRef.secretRef, kind: Secret} # v1beta1
  - {field: customUserDataRef.configMapRef, kind: ConfigMap}

# rancher/cluster-api-provider-rke2, pkg/rke2/{config,registries}.go and bootstrap/internal/controllers
- kinds: {RKE2Config: "", RKE2ConfigTemplate: "", RKE2ControlPlane: ""}
  references:
  - {field: files.*.contentFrom.secret, kind: Secret}
  - {field: files.*.contentFrom.configMap, kind: ConfigMap}
  - {field: privateRegistriesConfig.configs.*.authSecret, kind: Secret}
  - {field: privateRegistriesConfig.configs.*.tls.tlsConfigSecret, kind: Secret}
  - {field: agentConfig.resolvConf, kind: ConfigMap, keys: [resolv.conf]}
  - {field: agentConfig.imageCredentialProviderConfigMap, kind: ConfigMap, keys: [credential-config.yaml, credential-provider-binaries]}
  - {field: manifestsConfigMapReference, kind: ConfigMap}
  - {field: serverConfig.auditPolicySecret, kind: Secret, keys: [audit-policy.yaml]}
  - {field: serverConfig.cloudProviderConfigMap, kind: ConfigMap, keys: [cloud-config]}
  - {field: serverConfig.etcd.backupConfig.s3.s3CredentialSecret, kind: Secret, keys: [aws_access_key_id, aws_secret_access_key]}
  - {field: serverConfig.etcd.backupConfig.s3.endpointCAsecret, kind: Secret, keys: [ca.pem]}
  - {field: serverConfig.externalDatastoreSecret, kind: Secret, keys: [endpoint]}
  - {field: serverConfig.secretsEncryption.encryptionKeySecret, kind: Secret, keys: [encryptionKey]}

# A pool without a bootstrap provider names its data itself. The infrastructure provider chooses the key.
- kinds: {MachineDeployment: template.spec, MachinePool: template.spec}
  references:
  - {field: bootstrap.dataSecretName, kind: Secret}

# captf-io/cluster-api-provider-terraform v0.2.3, internal/controllers/shared/variables.go
variables:
  applied: [TerraformMachinePool, TerraformMachinePoolTemplate, TerraformCluster, TerraformClusterTemplate]
  readOnce: [TerraformMachine, TerraformMachineTemplate]
  field: variablesFrom
  references: {configMapRef: ConfigMap, secretRef: Secret}
  label: captf.io/variables

# Each of these control planes creates a machine before it deletes one, unless a field has the value.
surges:
  KubeadmControlPlane: {fields: [rollout.strategy.rollingUpdate.maxSurge, rolloutStrategy.rollingUpdate.maxSurge], value: "0"}
  RKE2ControlPlane: {fields: [rolloutStrategy.rollingUpdate.maxSurge], value: "0"}
  TalosControlPlane: {fields: [rolloutStrategy.rollingUpdate.maxSurge], value: "0"}
  K0sControlPlane: {fields: [updateStrategy], value: RecreateDeleteFirst}
  KThreesControlPlane: {}

claims:
  # metal3-io/cluster-api-provider-metal3, baremetal/{metal3machine,metal3data}_manager.go
  Metal3MachineTemplate:
    hostSelector: hostSelector
    hostKind: BareMetalHost
    via: {field: dataTemplate, kind: Metal3DataTemplate}
    oncePerPool: true
    addresses:
    - metaData.ipAddressesFromPool.*
    - metaData.ipAddressesFromIPPool.* # v1beta1
    - networkData.networks.*.*.fromPoolRef
    - networkData.networks.*.*.ipAddressFromIPPool

  # tinkerbell/cluster-api-provider-tinkerbell, controller/machine/hardware.go
  TinkerbellMachineTemplate:
    hostSelector: hardwareAffinity
    hostKind: Hardware

  # syself/cluster-api-provider-hetzner, pkg/services/baremetal/baremetal/baremetal.go
  HetznerBareMetalMachineTemplate:
    hostSelector: hostSelector
    hostKind: HetznerBareMetalHost

  # kubernetes-sigs/cluster-api-provider-vsphere, api/govmomi
  VSphereMachineTemplate:
    addresses: [network.devices.*.addressesFromPools.*]

  # ionos-cloud/cluster-api-provider-proxmox, pkg/kubernetes/ipam and internal/service/vmservice
  ProxmoxMachineTemplate:
    addresses:
    - network.networkDevices.*.ipPoolRef.*
    - network.default.ipv4PoolRef # v1alpha1
    - network.default.ipv6PoolRef
    - network.additionalDevices.*.ipv4PoolRef
    - network.additionalDevices.*.ipv6PoolRef
    ofCluster:
    - {kind: ProxmoxCluster, field: ipv4Config, suffix: -v4-icip, unless: zoneConfig}
    - {kind: ProxmoxCluster, field: ipv6Config, suffix: -v6-icip, unless: zoneConfig}
