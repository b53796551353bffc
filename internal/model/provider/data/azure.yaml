name: Azure
sources:
- repository: kubernetes-sigs/cluster-api-provider-azure
  revision: 69ec3a40a
  files: [azure/scope/machinepool.go, azure/scope/machinepoolmachine.go, azure/services/agentpools/spec.go, azure/services/scalesets/spec.go,
    pkg/mutators, internal/api, internal/webhooks, internal/exp]
  compared: [AzureCluster, AzureMachinePool, AzureMachineTemplate, AzureManagedControlPlane, AzureManagedControlPlaneTemplate,
    AzureManagedMachinePool, AzureManagedMachinePoolTemplate]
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
  quantities: [template.spotVMOptions.maxPrice]
  annotations: [windowsServerVersion]
  effects:
  - effect: none
    fields: [MachinePool.version, Annotations.windowsServerVersion]
    when: has(self.?template.image)
    note: This row applies only if `template.image` is set.
  - effect: none
    fields: [Annotations.windowsServerVersion]
    when: self.?template.osDisk.osType.orValue("") != "Windows"
    note: This row applies unless `template.osDisk.osType` is `Windows`.
  - effect: unknown
    fields: [Annotations.windowsServerVersion]
    when: has(self.Annotations) != has(oldSelf.Annotations)
    note: This row applies only if you add or remove the annotation, because its default depends on the provider's release.
    advice: compare the annotation with the year in the AzureMachinePool's status.image; another year replaces the instances
  - effect: replace
    fields: [MachinePool.version, template.image, Annotations.windowsServerVersion]
  - effect: unknown
    fields: [template.osDisk.osType]
    when: '!has(self.?template.image) && [self, oldSelf].exists(s, s.?template.osDisk.osType.orValue("") == "Windows")'
    note: This row applies only if `template.image` is not set. The provider then selects another image, which Azure may refuse.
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
    onceSet: [template.disableVMBootstrapExtension, systemAssignedIdentityRole.name]
    defaulted: [systemAssignedIdentityRole.name]
    exceptWhen:
    - field: systemAssignedIdentityRole
      when: '[self, oldSelf].exists(s, s.?identity.orValue("") != "SystemAssigned")'
      message: unless the identity is `SystemAssigned`
    pointers: {v1beta1: [template.disableVMBootstrapExtension]}
  refused:
  # The webhook dereferences the old object's role, which is nil.
  - field: identity
    when: self.identity == "SystemAssigned" && oldSelf.?identity.orValue("") != "SystemAssigned"
    message: cannot change to SystemAssigned
  - field: identity
    when: >-
      oldSelf.identity == "SystemAssigned" && self.?identity.orValue("") != "SystemAssigned"
      && (has(self.systemAssignedIdentityRole) || !has(oldSelf.systemAssignedIdentityRole))
    message: cannot change from SystemAssigned while the stored object has systemAssignedIdentityRole, which the provider fills in
  - field: template.subnetName
    when: >-
      self.template.subnetName != "" && (has(self.template.networkInterfaces) ? size(self.template.networkInterfaces) > 0
      : !has(oldSelf.template.networkInterfaces) && self.template.?subnetName != oldSelf.template.?subnetName)
    message: cannot be combined with template.networkInterfaces, which the provider fills in if it is omitted
  mayBeRefused:
  - field: identity
    when: oldSelf.identity == "SystemAssigned" && self.?identity.orValue("") != "SystemAssigned"
    message: it cannot change from SystemAssigned if the defaults of systemAssignedIdentityRole stay in the stored object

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
  quantities: [spotMaxPrice]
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
    onceSet: [enableFIPS, enableEncryptionAtHost, subnetName]
    whileSet: [name]
    filledIn: [subnetName]
    pointers: &poolPointers {v1beta1: [nodePublicIPPrefixID, linuxOSConfig.*]}
  mayBeRefused:
  - field: name
    when: '!has(object.metadata.name) && has(self.name) != has(oldSelf.name)'
    message: the field is immutable, and defaults to a generated name
  - field: mode
    when: oldSelf.mode == "System" && self.mode != "System"
    message: the cluster must keep at least one pool with the mode System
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
  quantities: [spotMaxPrice]
  immutable:
    always: *poolImmutable
    onceSet: [subnetName, enableFIPS, name]
    computed: [{field: name, value: object.metadata.name}]
    pointers: *poolPointers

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
      apiServerAccessProfile.privateDNSZone, apiServerAccessProfile.enablePrivateClusterPublicFQDN,
      resourceGroupName, nodeResourceGroupName, sshPublicKey, dnsPrefix, virtualNetwork.name,
      virtualNetwork.cidrBlock, virtualNetwork.resourceGroup, virtualNetwork.subnet.name, virtualNetwork.subnet.cidrBlock]
    onceSet: [disableLocalAccounts, fleetsMember.name]
    defaulted: [fleetsMember.name]
    computed:
    - {field: resourceGroupName, value: 'object.metadata.labels["cluster.x-k8s.io/cluster-name"]'}
    - {field: nodeResourceGroupName, value: '"MC_" + self.resourceGroupName + "_" + object.metadata.name + "_" + self.location'}
    - {field: dnsPrefix, value: object.metadata.name}
    - {field: virtualNetwork.name, value: object.metadata.name}
    - {field: virtualNetwork.resourceGroup, value: self.resourceGroupName}
    - &subnetName {field: virtualNetwork.subnet.name, value: object.metadata.name}
    # An overlay network has other defaults, but only if it was one from the start.
    - {field: virtualNetwork.cidrBlock, value: '"10.0.0.0/8"', when: &noOverlay 'self.?networkPluginMode.orValue("") != "overlay"'}
    - {field: virtualNetwork.subnet.cidrBlock, value: '"10.240.0.0/16"', when: *noOverlay}
    exceptWhen:
    - field: fleetsMember
      when: '!has(self.fleetsMember) || !has(oldSelf.fleetsMember)'
      message: if it adds or removes the whole section
    - field: sshPublicKey
      when: 'stored ? self.?sshPublicKey.orValue("") == "" : oldSelf.sshPublicKey == "" && has(self.sshPublicKey)'
      message: if it keeps the key that the provider has generated for an empty value
    pointers:
      v1beta1: [dnsServiceIP, apiServerAccessProfile.privateDNSZone, httpProxyConfig, httpProxyConfig.httpProxy, httpProxyConfig.httpsProxy,
        httpProxyConfig.trustedCa, disableLocalAccounts, sshPublicKey]
  mayBeRefused:
  - field: sshPublicKey
    when: '!stored && oldSelf.sshPublicKey == "" && self.sshPublicKey != ""'
    message: the field is immutable, and the provider has generated a key for the empty value
  refused:
  - &lowered
    field: version
    when: newer(oldSelf.version, self.version)
    message: cannot be lowered
  - field: version
    when: newer(self.version, oldSelf.version) && newer(oldObject.status.autoUpgradeVersion, self.version)
    message: cannot be below status.autoUpgradeVersion, which the upgrade channel has reached
  - field: networkPluginMode
    when: self.networkPluginMode == "overlay" && !has(oldSelf.networkPluginMode) && has(oldSelf.networkPolicy)
    message: cannot become overlay when networkPolicy is set
  - &aadRemoved
    field: aadProfile
    when: has(oldSelf.aadProfile) && !has(self.aadProfile)
    message: cannot be removed
  - &aadManaged
    field: aadProfile.managed
    when: oldSelf.aadProfile.managed && !self.aadProfile.managed
    message: cannot be disabled
  - &aadGroups
    field: aadProfile.adminGroupObjectIDs
    when: has(oldSelf.aadProfile) && self.aadProfile != oldSelf.aadProfile && size(self.aadProfile.adminGroupObjectIDs) == 0
    message: must keep at least one group
  - field: oidcIssuerProfile.enabled
    when: oldSelf.oidcIssuerProfile.enabled && !self.?oidcIssuerProfile.enabled.orValue(false)
    message: cannot be disabled
  - field: autoUpgradeProfile.upgradeChannel
    when: has(oldSelf.?autoUpgradeProfile.upgradeChannel) && !has(self.?autoUpgradeProfile.upgradeChannel)
    message: cannot be removed; set it to none instead
  - field: addonProfiles
    when: oldSelf.addonProfiles.exists(old, !self.?addonProfiles.orValue([]).exists(addon, addon.name == old.name))
    message: an add-on cannot be removed; keep it, and set its field enabled to false
  - &securityProfile
    field: securityProfile
    when: >-
      ["azureKeyVaultKms", "defender", "imageCleaner", "workloadIdentity"].exists(section,
      section in oldSelf.securityProfile && !self.?securityProfile[?section].hasValue())
    message: the sections azureKeyVaultKms, defender, imageCleaner and workloadIdentity cannot be removed; disable them instead
  - &extensions
    field: extensions
    when: >-
      self.extensions.exists(e, oldSelf.extensions.exists(old, e.name == old.name && (
      ["extensionType", "releaseTrain", "version"].exists(key, key in e && key in old && e[key] != old[key])
      || e.?scope != old.?scope || e.?identity.orValue("") != old.?identity.orValue("")
      || ["product", "promotionCode", "publisher", "version"].exists(key, e.plan[?key].orValue("") != old.plan[?key].orValue("")
      && has(e.plan) && has(old.plan)) || e.plan.name != old.plan.name)))
    message: the extensionType, identity, plan, releaseTrain, scope and version of an extension are immutable

- kind: AzureManagedControlPlaneTemplate
  group: infrastructure
  role: template
  defaults: {networkPlugin: azure, loadBalancerSKU: Standard, virtualNetwork.cidrBlock: 10.0.0.0/8, virtualNetwork.subnet.cidrBlock: 10.240.0.0/16}
  immutable:
    always: [subscriptionID, location, dnsServiceIP, networkPlugin, networkPolicy, networkDataplane, loadBalancerSKU, outboundType,
      apiServerAccessProfile.enablePrivateCluster, apiServerAccessProfile.privateDNSZone,
      apiServerAccessProfile.enablePrivateClusterPublicFQDN, virtualNetwork.cidrBlock, virtualNetwork.subnet.name,
      virtualNetwork.subnet.cidrBlock]
    computed: [*subnetName]
    pointers: {v1beta1: [dnsServiceIP, apiServerAccessProfile.*]}
  refused: [*lowered, *aadRemoved, *aadManaged, *aadGroups, *securityProfile, *extensions]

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
  defaults:
    azureEnvironment: AzurePublicCloud
    controlPlaneEnabled: true
    networkSpec.apiServerLB.type: Public
    networkSpec.apiServerLB.sku: Standard
    networkSpec.apiServerLB.idleTimeoutInMinutes: 4
    networkSpec.nodeOutboundLB?.idleTimeoutInMinutes: 4
    networkSpec.controlPlaneOutboundLB?.idleTimeoutInMinutes: 4
    networkSpec.controlPlaneOutboundLB?.frontendIPsCount: 1
    bastionSpec.azureBastion?.sku: Basic
    bastionSpec.azureBastion?.subnet.name: AzureBastionSubnet
    bastionSpec.azureBastion?.subnet.role: bastion
    bastionSpec.azureBastion?.subnet.cidrBlocks: [10.255.255.224/27]
    bastionSpec.azureBastion.subnet.securityGroup.securityRules.*.action: Allow
  formats: {networkSpec.apiServerLB.availabilityZones: unordered, networkSpec.nodeOutboundLB.availabilityZones: unordered}
  quantities: &rateLimits [cloudProviderConfigOverrides.backOffs.cloudProviderBackoffExponent,
    cloudProviderConfigOverrides.backOffs.cloudProviderBackoffJitter,
    cloudProviderConfigOverrides.rateLimits.*.config.cloudProviderRateLimitQPS,
    cloudProviderConfigOverrides.rateLimits.*.config.cloudProviderRateLimitQPSWrite]
  immutable:
    always: [location, azureEnvironment, resourceGroup, subscriptionID, cloudProviderConfigOverrides, networkSpec.privateDNSZoneName,
      networkSpec.privateDNSZoneResourceGroup, networkSpec.privateDNSZone, networkSpec.controlPlaneOutboundLB, networkSpec.apiServerLB.name,
      networkSpec.apiServerLB.sku, networkSpec.apiServerLB.type, networkSpec.apiServerLB.idleTimeoutInMinutes,
      networkSpec.apiServerLB.availabilityZones, networkSpec.nodeOutboundLB.availabilityZones, networkSpec.nodeOutboundLB.name,
      networkSpec.nodeOutboundLB.id, networkSpec.nodeOutboundLB.idleTimeoutInMinutes]
    onceSet: [controlPlaneEndpoint.host, controlPlaneEndpoint.port, bastionSpec.azureBastion]
    # The defaulting webhook overwrites these.
    except: [networkSpec.controlPlaneOutboundLB.frontendIPs, networkSpec.controlPlaneOutboundLB.sku, networkSpec.controlPlaneOutboundLB.type]
    filledIn: [controlPlaneEndpoint.host, controlPlaneEndpoint.port]
    computed:
    - {field: resourceGroup, value: object.metadata.name}
    - field: networkSpec.apiServerLB.name
      value: 'object.metadata.name + (self.networkSpec.apiServerLB.type == "Public" ? "-public-lb" : "-internal-lb")'
    - {field: "networkSpec.nodeOutboundLB?.name", value: object.metadata.name}
    - {field: "networkSpec.controlPlaneOutboundLB?.name", value: object.metadata.name + "-outbound-lb"}
    - {field: "networkSpec.controlPlaneOutboundLB?.backendPool.name", value: object.metadata.name + "-outbound-lb-outboundBackendPool"}
    - {field: "bastionSpec.azureBastion?.name", value: object.metadata.name + "-azure-bastion"}
    - {field: "bastionSpec.azureBastion?.publicIP.name", value: object.metadata.name + "-azure-bastion-pip"}
    exceptWhen:
    - field: networkSpec.apiServerLB
      when: '!self.controlPlaneEnabled || !oldSelf.controlPlaneEnabled'
      message: if `controlPlaneEnabled` is false
    - field: networkSpec.nodeOutboundLB
      when: '!has(self.?networkSpec.nodeOutboundLB) || !has(oldSelf.?networkSpec.nodeOutboundLB)'
      message: if it adds or removes the whole section
    - field: networkSpec.nodeOutboundLB.name
      when: &onlyIPv4 >-
        !self.networkSpec.?subnets.orValue([]).exists(s, s.role in ["node", "cluster"] && s.?cidrBlocks.orValue([]).exists(c, c.contains(":")))
      message: &noIPv6 if no subnet of the nodes has IPv6
    - {field: networkSpec.nodeOutboundLB.id, when: *onlyIPv4, message: *noIPv6}
    - {field: networkSpec.nodeOutboundLB.idleTimeoutInMinutes, when: *onlyIPv4, message: *noIPv6}
    pointers:
      v1beta1: [cloudProviderConfigOverrides, networkSpec.controlPlaneOutboundLB, bastionSpec.azureBastion]
  refused:
  - field: networkSpec.nodeOutboundLB.availabilityZones
    when: >-
      has(self.networkSpec.nodeOutboundLB) != has(oldSelf.networkSpec.nodeOutboundLB) && self.controlPlaneEnabled
      && self.networkSpec.apiServerLB.type == "Public"
      && [self, oldSelf].exists(s, size(s.networkSpec.?nodeOutboundLB.availabilityZones.orValue([])) > 0)
      && [self, oldSelf].all(s, s.networkSpec.subnets.exists(subnet, subnet.role in ["node", "cluster"]
      && subnet.?cidrBlocks.orValue([]).exists(c, c.contains(":"))))
    message: is immutable, also in the load balancer that the provider adds for IPv6
  - field: networkSpec.apiServerLB.frontendIPs
    when: >-
      cel.bind(addresses, [self, oldSelf].map(s, s.networkSpec.apiServerLB.?frontendIPs.orValue([{"privateIP": "10.0.0.100"}])
      .filter(ip, has(ip.privateIP))[0].privateIP), self.networkSpec.apiServerLB.type == "Internal"
      && oldSelf.networkSpec.apiServerLB.type == "Internal" && addresses[0] != addresses[1])
    message: the privateIP of an internal load balancer is immutable
  - field: networkSpec.subnets
    when: >-
      self.networkSpec.subnets.exists(s, oldSelf.networkSpec.subnets.exists(old, s.name == old.name
      && (has(s.?securityGroup.name) || has(old.?securityGroup.name))
      && cel.bind(suffix, {"node": "-node-nsg", "control-plane": "-controlplane-nsg", "cluster": "-nsg"},
      s.?securityGroup.name.orValue(object.metadata.name + suffix[s.role])
      != old.?securityGroup.name.orValue(object.metadata.name + suffix[old.role]))))
    message: the securityGroup.name of a subnet is immutable, also if the provider has generated it
  - field: networkSpec.subnets
    when: >-
      self.networkSpec.subnets.exists(s, oldSelf.networkSpec.subnets.exists(old, s.name == old.name
      && (has(s.?routeTable.name) || has(old.?routeTable.name))
      && cel.bind(suffix, {"node": "-node-routetable", "cluster": "-routetable"},
      cel.bind(before, old.?routeTable.name.orValue(object.metadata.name + suffix[old.role]),
      before != "" && before != s.?routeTable.name.orValue(object.metadata.name + suffix[s.role])))))
    message: the routeTable.name of a subnet is immutable, also if the provider has generated it
  - field: networkSpec.subnets
    when: >-
      self.networkSpec.subnets.exists(s, oldSelf.networkSpec.subnets.exists(old, s.name == old.name
      && old.natGateway.name != "" && s.natGateway.name != "" && s.natGateway.name != old.natGateway.name))
    message: the natGateway.name of a subnet is immutable
  - field: networkSpec.subnets
    when: >-
      oldSelf.networkSpec.vnet.tags["sigs.k8s.io_cluster-api-provider-azure_cluster_" + object.metadata.name] == "owned"
      && self.networkSpec.subnets.exists(s, oldSelf.networkSpec.subnets.exists(old, s.name == old.name
      && s.cidrBlocks != old.cidrBlocks))
    message: the cidrBlocks of a subnet are immutable in a virtual network that the provider has created
  mayBeRefused:
  - field: networkSpec.subnets
    when: >-
      self.networkSpec.subnets.exists(s, oldSelf.networkSpec.subnets.exists(old, s.name == old.name
      && (has(s.cidrBlocks) || !stored) && s.?cidrBlocks != old.?cidrBlocks))
    message: the cidrBlocks of a subnet are immutable if the provider has created the virtual network
  - field: networkSpec.subnets
    when: >-
      self.networkSpec.subnets.exists(s, oldSelf.networkSpec.subnets.exists(old, s.name == old.name
      && (s.role != old.role || !stored && (has(s.?natGateway.name) != has(old.?natGateway.name)
      || has(s.?securityGroup.name) != has(old.?securityGroup.name) && !has(object.metadata.name)
      || has(s.?routeTable.name) != has(old.?routeTable.name) && (!has(object.metadata.name) || s.role == "control-plane")))))
    message: the names of a subnet's security group, route table and NAT gateway are immutable, also if the provider has generated them
  - field: networkSpec.subnets
    when: >-
      cel.bind(before, oldSelf.networkSpec.subnets.filter(s, s.role == "node").map(s, s.name),
      self.networkSpec.subnets.filter(s, s.role == "node").exists(i, s, s.name in before && (i >= size(before) || before[i] != s.name)
      && !has(s.?natGateway.name) && !has(s.id)))
    message: the generated name of a NAT gateway is immutable, and depends on the position of its subnet among those of the nodes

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
  quantities: *rateLimits
  immutable:
    always: ["*"]
    exceptWhen:
    - {field: networkSpec.nodeOutboundLB.sku, message: &overwritten because the provider overwrites the value}
    - {field: networkSpec.nodeOutboundLB.type, message: *overwritten}
    - {field: networkSpec.controlPlaneOutboundLB.sku, message: *overwritten}
    - {field: networkSpec.controlPlaneOutboundLB.type, message: *overwritten}
    defaulted: [bastionSpec.azureBastion.subnet, networkSpec.subnets, networkSpec.nodeOutboundLB, networkSpec.controlPlaneOutboundLB]

- kind: AzureMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    defaulted: [acceleratedNetworking, networkInterfaces, sshPublicKey, subnetName]
    pointers:
      v1beta1: [providerID, failureDomain, image, image.id, image.sharedGallery.publisher, image.sharedGallery.offer,
        image.sharedGallery.sku, image.computeGallery.subscriptionID, image.computeGallery.resourceGroup, systemAssignedIdentityRole,
        osDisk.diskSizeGB, osDisk.managedDisk, osDisk.managedDisk.diskEncryptionSet, osDisk.managedDisk.securityProfile,
        osDisk.managedDisk.securityProfile.diskEncryptionSet, dataDisks.*.managedDisk, dataDisks.*.managedDisk.diskEncryptionSet,
        dataDisks.*.managedDisk.securityProfile, dataDisks.*.managedDisk.securityProfile.diskEncryptionSet, dataDisks.*.lun, additionalTags,
        additionalTags.*, additionalCapabilities, additionalCapabilities.*, acceleratedNetworking, diagnostics, spotVMOptions.maxPrice,
        securityProfile, securityProfile.encryptionAtHost, securityProfile.uefiSettings, securityProfile.uefiSettings.*,
        disableExtensionOperations, disableVMBootstrapExtension, vmExtensions.*.settings, vmExtensions.*.settings.*,
        vmExtensions.*.protectedSettings, vmExtensions.*.protectedSettings.*, networkInterfaces.*.acceleratedNetworking,
        capacityReservationGroupID, virtualMachineScaleSetID]
  quantities: [spotVMOptions.maxPrice]
  defaults: &machineDefaults
    identity: None
    image.marketplace?.thirdPartyImage: false
    networkInterfaces.*.privateIPConfigs: 1
    osDisk.cachingType: None
    osDisk.osType: Linux
  formats: &machineFormats {dataDisks: azureDataDisks}
  nullable: [spotVMOptions]
  refused:
  # Without networkInterfaces, the webhook makes one from the top-level fields of the same names.
  - field: networkInterfaces
    # Removing those fields leaves the stored interface in place.
    when: >-
      (has(self.networkInterfaces) || has(oldSelf.networkInterfaces)
      || ["subnetName", "acceleratedNetworking"].exists(key, key in self && self[?key] != oldSelf[?key]))
      && self.?networkInterfaces.orValue([self]).map(n, [n.?subnetName.orValue(""), string(n.?acceleratedNetworking.orValue(""))])
      != oldSelf.?networkInterfaces.orValue([oldSelf]).map(n, [n.?subnetName.orValue(""), string(n.?acceleratedNetworking.orValue(""))])
    message: cannot get another subnet or another setting of acceleratedNetworking

- kind: AzureMachine
  group: infrastructure
  role: other
  defaults: *machineDefaults
  formats: *machineFormats
  quantities: [spotVMOptions.maxPrice]
  immutable:
    always: [image, identity, systemAssignedIdentityRole, userAssignedIdentities, roleAssignmentName, osDisk, dataDisks, sshPublicKey,
      allocatePublicIP, enableIPForwarding, spotVMOptions, securityProfile, diagnostics, networkInterfaces, capacityReservationGroupID,
      virtualMachineScaleSetID, disableExtensionOperations]
    onceSet: [disableVMBootstrapExtension]
    whileSet: [acceleratedNetworking]
    defaulted: [systemAssignedIdentityRole, roleAssignmentName, sshPublicKey, spotVMOptions.evictionPolicy, diagnostics, networkInterfaces]

- kind: AzureMachinePoolMachine
  group: infrastructure
  role: other
  immutable: {onceSet: [providerID]}

- kind: AzureClusterIdentity
  group: infrastructure
  role: other
  immutable: {always: [type]}
