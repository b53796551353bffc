name: Azure
sources:
- repository: kubernetes-sigs/cluster-api-provider-azure
  revision: 69ec3a40a
  files: [azure/scope/machinepool.go, azure/scope/machinepoolmachine.go, azure/services/agentpools/spec.go, azure/services/scalesets/spec.go,
    pkg/mutators, internal/api, internal/webhooks]
since: v1beta1
imageNames:
  AzureMachineTemplate: [image.id, image.computeGallery.name, image.computeGallery.version, image.sharedGallery.name, image.marketplace.sku]
  AzureMachinePool: [template.image.id, template.image.computeGallery.name, template.image.computeGallery.version,
    template.image.sharedGallery.name, template.image.marketplace.sku]
fixedImages:
  AzureMachineTemplate: [image]
  AzureMachinePool: [template.image]
kinds:
- kind: AzureMachinePool
  group: infrastructure
  role: machinePool
  copiesDesiredSize: true
  versions: [v1beta1]
  image: template.image
  effects:
  - effect: none
    fields: [MachinePool.version]
    when: has(self.?template.image)
    note: This row applies only if `template.image` is set.
  - effect: replace
    fields: [MachinePool.version, template.image]
  - effect: replace
    fields: [template.vmSize]
    when: '!(string(self.?strategy.rollingUpdate.maxSurge.orValue(1)) in ["0", "0%"])'
    note: >-
      This row applies unless `maxSurge` is 0. The scale set gains `maxSurge` new instances, and the provider then
      deletes the same number of instances.
  - effect: none
    fields: [template]
    ignoredUntil: rollout
    note: the Azure provider compares only the image to decide whether an instance is up to date
  - effect: none
    fields: [MachinePool.bootstrap, additionalTags, identity, location, orchestrationMode, platformFaultDomainCount,
      roleAssignmentName, strategy, systemAssignedIdentityRole, userAssignedIdentities, zoneBalance]
  manual:
  - field: MachinePool.metadata.annotations
    when: poolAnnotations[?"cluster.x-k8s.io/replicas-managed-by"].orValue("false") != "false"
    message: the annotation cluster.x-k8s.io/replicas-managed-by keeps the provider from adding or deleting instances
  immutable:
    whileSet: [template.disableVMBootstrapExtension]

- kind: AzureManagedMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1beta1]
  scaling: [{section: scaling, min: minSize, max: maxSize, autoscales: always}]
  ignoresReplicasManagedBy: true
  note: AKS drains and reimages nodes, and `check` counts that as replacing the nodes.
  inherits: {Cluster.networkPluginMode: networkPluginMode}
  defaults: &poolDefaults {osType: Linux, osDiskType: Managed}
  formats: &poolFormats {availabilityZones: unordered}
  nullable: &poolNullable [osDiskSizeGB, maxPods, enableUltraSSD, enableNodePublicIP, enableFIPS, enableEncryptionAtHost,
    kubeletConfig, kubeletConfig.*, linuxOSConfig, linuxOSConfig.sysctls.*]
  effects:
  - effect: replace
    fields: [MachinePool.version]
    when: >-
      has(self.MachinePool.version) && newer(self.MachinePool.version, oldSelf.MachinePool.version)
      && newer(self.MachinePool.version, cluster.?status.autoUpgradeVersion.orValue("0.0.0"))
    note: >-
      This row applies only if you raise the version, and the new version is also above the control plane's
      `status.autoUpgradeVersion`.
  - effect: replace
    fields: [Cluster.networkPluginMode]
    when: has(self.?Cluster.networkPluginMode)
    note: Switching the cluster to Azure CNI Overlay reimages the nodes of all pools at once.
  - effect: none
    fields: [MachinePool.version, MachinePool.bootstrap, name, scaling, nodeLabels, taints, additionalTags, mode, scaleDownMode]
  - effect: none
    fields: [subnetName]
    when: '!has(self.subnetName)'
    note: This row applies only if your new manifest omits the field, because the controller fills the field in.
  immutable:
    always: &poolImmutable [sku, osType, osDiskSizeGB, osDiskType, maxPods, availabilityZones, scaleSetPriority,
      enableUltraSSD, enableNodePublicIP, nodePublicIPPrefixID, kubeletConfig, kubeletDiskType, linuxOSConfig]
    onceSet: [enableFIPS, enableEncryptionAtHost]
    whileSet: [name, subnetName]
  refused:
  - field: name
    when: has(self.name) != has(oldSelf.name) && self.?name.orValue(name) != oldSelf.?name.orValue(name)
    message: is immutable, and defaults to the name of the object
    manifestOnly: true

- kind: AzureManagedMachinePoolTemplate
  group: infrastructure
  role: template
  defaults: *poolDefaults
  formats: *poolFormats
  nullable: *poolNullable
  immutable: {always: *poolImmutable, onceSet: [subnetName, enableFIPS], whileSet: [name]}

- kind: AzureASOManagedMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1alpha1, v1beta1]
  scaling: [{section: resources.*.spec, min: minCount, max: maxCount, autoscales: ifEnabled, switch: enableAutoScaling}]
  note: The provider accepts every edit of this kind.
  effects:
  - effect: replace
    fields: [MachinePool.version]
    when: >-
      newer(self.MachinePool.version, oldSelf.MachinePool.version) && self.?resources.orValue([]).all(r,
      !has(r.?spec.orchestratorVersion) || "v" + r.spec.orchestratorVersion == self.MachinePool.version)
    note: >-
      This row applies only if you raise the version. It does not apply if `resources` sets a different
      `orchestratorVersion`, because the provider then fails to reconcile the pool.
  - effect: unknown
    fields: [MachinePool.version, MachinePool.bootstrap]
  - effect: none
    fields: [resources.*.spec.enableAutoScaling, resources.*.spec.minCount, resources.*.spec.maxCount, resources.*.spec.count,
      resources.*.spec.nodeLabels, resources.*.spec.nodeTaints, resources.*.spec.tags, resources.*.spec.mode,
      resources.*.spec.scaleDownMode]
    note: >-
      The provider updates these fields of the AKS agent pool without replacing nodes, as it does for an
      AzureManagedMachinePool.
  - effect: none
    fields: [resources.*.spec.upgradeSettings, resources.*.metadata.labels]
    note: >-
      `upgradeSettings` takes effect at the next upgrade, and `metadata.labels` is not sent to AKS.

- kind: AzureManagedControlPlane
  group: infrastructure
  role: hostedControlPlane
  versions: [v1beta1]
  reachesPools: [networkPluginMode]
  harmless: [aadProfile, additionalTags, addonProfiles, apiServerAccessProfile, autoscalerProfile, disableLocalAccounts,
    enablePreviewFeatures, extensions, fleetsMember, identity, loadBalancerProfile, oidcIssuerProfile,
    securityProfile, sku, virtualNetwork]
  defaults: {networkPlugin: azure, loadBalancerSKU: Standard}
  nullable: [apiServerAccessProfile.enablePrivateCluster, apiServerAccessProfile.enablePrivateClusterPublicFQDN]
  immutable:
    always: [subscriptionID, location, dnsServiceIP, networkPlugin, networkPolicy, networkDataplane, loadBalancerSKU,
      httpProxyConfig, outboundType, azureEnvironment, apiServerAccessProfile.enablePrivateCluster,
      apiServerAccessProfile.privateDNSZone, apiServerAccessProfile.enablePrivateClusterPublicFQDN]
    whileSet: [resourceGroupName, nodeResourceGroupName, sshPublicKey, dnsPrefix, virtualNetwork.name,
      virtualNetwork.cidrBlock, virtualNetwork.resourceGroup, virtualNetwork.subnet.name, virtualNetwork.subnet.cidrBlock]
  refused:
  - field: version
    when: newer(oldSelf.version, self.version)
    message: cannot be lowered
  - field: version
    when: newer(self.version, oldSelf.version) && newer(cluster.status.autoUpgradeVersion, self.version)
    message: cannot be below status.autoUpgradeVersion, which the upgrade channel has reached
  - field: networkPluginMode
    when: self.networkPluginMode == "overlay" && !has(oldSelf.networkPluginMode) && has(oldSelf.networkPolicy)
    message: cannot become overlay when networkPolicy is set
  - field: aadProfile
    when: has(oldSelf.aadProfile) && !has(self.aadProfile)
    message: cannot be removed
  - field: oidcIssuerProfile.enabled
    when: oldSelf.oidcIssuerProfile.enabled && !self.oidcIssuerProfile.enabled
    message: cannot be disabled

- kind: AzureASOManagedControlPlane
  group: infrastructure
  role: hostedControlPlane
  versions: [v1alpha1, v1beta1]
  note: The provider accepts every edit of this kind.
  harmless: [resources.*.metadata.labels, resources.*.metadata.annotations, resources.*.spec.tags, resources.*.spec.sku,
    resources.*.spec.aadProfile, resources.*.spec.addonProfiles, resources.*.spec.autoScalerProfile,
    resources.*.spec.apiServerAccessProfile.authorizedIPRanges, resources.*.spec.disableLocalAccounts,
    resources.*.spec.oidcIssuerProfile, resources.*.spec.operatorSpec]

- kind: AzureASOManagedCluster
  group: infrastructure
  role: cluster
  harmless: [resources.*.metadata.labels, resources.*.metadata.annotations, resources.*.spec.tags]

- kind: AzureCluster
  group: infrastructure
  role: cluster
  harmless: [additionalTags, bastionSpec, cloudProviderConfigOverrides, failureDomains, networkSpec]
  defaults: {azureEnvironment: AzurePublicCloud, controlPlaneEnabled: true}
  immutable:
    always: [location, azureEnvironment, networkSpec.privateDNSZoneName, networkSpec.privateDNSZoneResourceGroup]
    whileSet: [resourceGroup, subscriptionID, controlPlaneEndpoint, bastionSpec.azureBastion, networkSpec.privateDNSZone,
      networkSpec.controlPlaneOutboundLB, networkSpec.apiServerLB.name, networkSpec.apiServerLB.sku,
      networkSpec.apiServerLB.type, networkSpec.nodeOutboundLB.name, networkSpec.nodeOutboundLB.sku]

- kind: AzureClusterTemplate
  group: infrastructure
  role: template
  defaults:
    azureEnvironment: AzurePublicCloud
    networkSpec.apiServerLB.type: Public
    networkSpec.apiServerLB.sku: Standard
    networkSpec.apiServerLB.idleTimeoutInMinutes: 4
    networkSpec.subnets.*.securityGroup.securityRules.*.action: Allow
    networkSpec.subnets.*.securityGroup.securityRules.*.direction: Inbound
    networkSpec.vnet.cidrBlocks: [10.0.0.0/8]
  immutable:
    always: ["*"]
    defaulted: [bastionSpec.azureBastion.subnet, networkSpec.subnets, networkSpec.nodeOutboundLB, networkSpec.controlPlaneOutboundLB]

- kind: AzureMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    defaulted: [acceleratedNetworking, dataDisks.*.lun, dataDisks.*.cachingType, networkInterfaces, sshPublicKey, subnetName]
  defaults:
    identity: None
    image.marketplace?.thirdPartyImage: false
    networkInterfaces.*.privateIPConfigs: 1
    osDisk.cachingType: None
    osDisk.osType: Linux
  nullable: [spotVMOptions]
  refused:
  # Without networkInterfaces, the webhook makes one from the top-level fields of the same names.
  - field: networkInterfaces
    when: >-
      self.?networkInterfaces.orValue([self]).map(n, [n.?subnetName.orValue(""), string(n.?acceleratedNetworking.orValue(""))])
      != oldSelf.?networkInterfaces.orValue([oldSelf]).map(n, [n.?subnetName.orValue(""), string(n.?acceleratedNetworking.orValue(""))])
    message: cannot get another subnet or another setting of acceleratedNetworking
