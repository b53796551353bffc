name: AWS
sources:
- repository: kubernetes-sigs/cluster-api-provider-aws
  revision: 2cf09d785
  files: [pkg/cloud/services/ec2/launchtemplate.go, pkg/cloud/services/eks/nodegroup.go, pkg/cloud/services/eks/roles.go,
    pkg/cloud/services/autoscaling, exp/controllers, controlplane/rosa/controllers, webhooks, exp/webhooks, controlplane/eks/webhooks, config/crd,
    bootstrap/eks]
  compared: [AWSCluster, AWSClusterTemplate, AWSMachinePool, AWSMachineTemplate, AWSManagedControlPlane, AWSManagedControlPlaneTemplate,
    AWSManagedMachinePool]
- repository: openshift/hypershift
  revision: 3ee9615567
  files: [docs/content/reference/nodepool-rollouts.md, hypershift-operator/controllers/nodepool/capi.go]
since: v1beta1
imageNames:
  AWSMachineTemplate: [imageLookupFormat]
  AWSMachinePool: [awsLaunchTemplate.imageLookupFormat]
fixedImages:
  AWSMachineTemplate: [ami.id]
  AWSMachinePool: [awsLaunchTemplate.ami.id]
  AWSManagedMachinePool: [awsLaunchTemplate.ami.id]
kinds:
- kind: AWSMachinePool
  group: infrastructure
  role: machinePool
  copiesDesiredSize: true
  versions: [v1beta1, v1beta2]
  scaling: [{min: minSize, max: maxSize, autoscales: never}]
  note: AWS replaces the instances with an instance refresh of the Auto Scaling group.
  image: awsLaunchTemplate.ami.id
  inherits: &inherits
    additionalTags: additionalTags
    awsLaunchTemplate?.imageLookupFormat: imageLookupFormat
    awsLaunchTemplate?.imageLookupOrg: imageLookupOrg
    awsLaunchTemplate?.imageLookupBaseOS: imageLookupBaseOS
    Cluster.securityGroupOverrides: network.securityGroupOverrides
    Cluster.subnets: network.subnets
  defaults:
    <<: &metadataOptions
      awsLaunchTemplate.instanceMetadataOptions?.httpEndpoint: enabled
      awsLaunchTemplate.instanceMetadataOptions?.httpProtocolIpv6: disabled
      awsLaunchTemplate.instanceMetadataOptions?.httpPutResponseHopLimit: 1
      awsLaunchTemplate.instanceMetadataOptions?.httpTokens: optional
      awsLaunchTemplate.instanceMetadataOptions?.instanceMetadataTags: disabled
    mixedInstancesPolicy.instancesDistribution.onDemandBaseCapacity: 0
    mixedInstancesPolicy.instancesDistribution.onDemandPercentageAboveBaseCapacity: 100
  formats: &formats {awsLaunchTemplate.additionalSecurityGroups: unordered}
  nullable: &nullable [additionalTags.*, awsLaunchTemplate.spotMarketOptions, awsLaunchTemplate.enclaveOptions,
    awsLaunchTemplate.enclaveOptions.*, awsLaunchTemplate.privateDnsName, awsLaunchTemplate.privateDnsName.*]
  effects:
  - &fixedImage
    effect: none
    fields: &lookup [MachinePool.version, awsLaunchTemplate.imageLookupFormat, awsLaunchTemplate.imageLookupOrg,
      awsLaunchTemplate.imageLookupBaseOS, awsLaunchTemplate.ami.eksLookupType]
    when: has(self.?awsLaunchTemplate.ami.id)
    note: This row applies only if `awsLaunchTemplate.ami.id` is set, because the provider then does not look up an AMI.
  - &eksImage
    effect: none
    fields: [MachinePool.version]
    when: >-
      cluster.?kind.orValue("") == "AWSManagedControlPlane"
      && minor(self.MachinePool.version) == minor(oldSelf.MachinePool.version)
      && !self.awsLaunchTemplate.exists(key, key.startsWith("imageLookup"))
    note: >-
      This row applies only if you change the patch version on EKS, and the launch template has no `imageLookup` field.
      The AMI then depends only on the minor version.
  - &otherImage
    effect: replace
    fields: *lookup
    note: The edit makes the provider look up a different AMI.
  - &launchTemplate
    effect: replace
    fields: [additionalTags, MachinePool.bootstrap, awsLaunchTemplate.ami.id, awsLaunchTemplate.instanceType,
      awsLaunchTemplate.iamInstanceProfile, awsLaunchTemplate.instanceMetadataOptions, awsLaunchTemplate.enclaveOptions,
      awsLaunchTemplate.spotMarketOptions, awsLaunchTemplate.capacityReservationId, awsLaunchTemplate.privateDnsName,
      awsLaunchTemplate.sshKeyName, awsLaunchTemplate.additionalSecurityGroups]
    note: The edit creates a new version of the launch template.
  - &nodeGroup
    effect: replace
    fields: [Cluster.securityGroupOverrides.node]
    note: The edit puts a different security group into the launch template.
  - &eksGroup
    effect: replace
    fields: [Cluster.securityGroupOverrides.node-eks-additional]
    when: cluster.?kind.orValue("") == "AWSManagedControlPlane"
    note: This row applies only on EKS, where the edit puts a different security group into the launch template.
  - effect: replace
    fields: [Cluster.securityGroupOverrides.lb]
    when: cluster.?kind.orValue("") != "AWSManagedControlPlane"
    note: This row applies only outside EKS, where the edit puts a different security group into the launch template.
  - effect: unknown
    fields: [Cluster.subnets]
    when: >-
      !has(self.subnets) && has(self.?Cluster.subnets) && has(oldSelf.?Cluster.subnets)
      && self.Cluster.subnets.filter(s, !s.?isPublic.orValue(false)).map(s, s.?id.orValue(""))
      != oldSelf.Cluster.subnets.filter(s, !s.?isPublic.orValue(false)).map(s, s.?id.orValue(""))
    note: >-
      This row applies only if you change the cluster's private subnets, and the pool names no subnets of its own. The
      Auto Scaling group may then replace instances to rebalance its zones.
  - effect: unknown
    fields: [mixedInstancesPolicy.instancesDistribution.onDemandBaseCapacity,
      mixedInstancesPolicy.instancesDistribution.onDemandPercentageAboveBaseCapacity]
    note: The Auto Scaling group replaces instances until it has the new share of on-demand capacity.
  - &notCompared
    effect: none
    fields: [awsLaunchTemplate.rootVolume, awsLaunchTemplate.nonRootVolumes, awsLaunchTemplate.versionNumber,
      awsLaunchTemplate.marketType, awsLaunchTemplate.capacityReservationPreference]
    ignoredUntil: rollout
    note: the AWS provider ignores the edit until another edit creates a new launch template version
  - effect: none
    fields: [suspendProcesses]
    note: The effect of ending a suspension of the instance refresh is unknown, because replacements may be waiting.
  - effect: none
    fields: [minSize, maxSize, defaultCoolDown, defaultInstanceWarmup, refreshPreferences,
      capacityRebalance, mixedInstancesPolicy, lifecycleHooks, ignition, Cluster]
  manual:
  - field: refreshPreferences.disable
    when: self.refreshPreferences.disable
    message: spec.refreshPreferences.disable is set
  - field: suspendProcesses
    when: self.suspendProcesses.?processes.instanceRefresh.orValue(self.suspendProcesses.?all.orValue(false))
    message: the autoscaling group has its instance refresh suspended
  mayBeRefused:
  # The controller stores marketType when it first creates the launch template, and that field then decides.
  - &toSpot
    field: awsLaunchTemplate.spotMarketOptions
    when: >-
      has(self.awsLaunchTemplate.spotMarketOptions) && !has(oldSelf.awsLaunchTemplate.spotMarketOptions)
      && self.awsLaunchTemplate.?marketType.orValue("") != "Spot"
    message: the controller obeys the marketType that it has stored, which no dry run shows, so also set awsLaunchTemplate.marketType to Spot
  - &fromSpot
    field: awsLaunchTemplate.spotMarketOptions
    when: >-
      !has(self.awsLaunchTemplate.spotMarketOptions) && has(oldSelf.awsLaunchTemplate.spotMarketOptions)
      && self.awsLaunchTemplate.?marketType.orValue("Spot") == "Spot"
    message: the controller obeys the marketType that it has stored, which no dry run shows, so also set awsLaunchTemplate.marketType to OnDemand
  - &rootVolume
    field: awsLaunchTemplate.rootVolume
    when: has(self.awsLaunchTemplate) && !has(self.awsLaunchTemplate.rootVolume) && has(oldSelf.awsLaunchTemplate.rootVolume.size)
    message: the deviceName that the provider has stored survives server-side apply without the required size, so keep the field

- kind: AWSManagedMachinePool
  group: infrastructure
  role: machinePool
  copiesDesiredSize: true
  versions: [v1beta1, v1beta2]
  scaling: [{section: scaling, min: minSize, max: maxSize, autoscales: never}]
  createsWithReplicas: true
  image: awsLaunchTemplate.ami.id
  inherits: *inherits
  defaults:
    <<: *metadataOptions
    amiType: AL2_x86_64
    capacityType: onDemand
  formats: *formats
  nullable: *nullable
  effects:
  - effect: none
    fields: [MachinePool.version]
    when: '!has(self.MachinePool.version)'
    note: This row applies only if you remove the field.
  - effect: replace
    fields: [MachinePool.version]
    when: minor(self.MachinePool.version) > minor(oldSelf.MachinePool.version)
    note: This row applies only if you raise the minor version.
  - effect: replace
    fields: [amiVersion]
    when: has(self.amiVersion)
    note: This row applies if you set or change the field, but not if you remove it.
  - effect: none
    fields: [MachinePool.version, MachinePool.bootstrap, BootstrapConfig, additionalTags, Cluster]
    when: '!has(self.awsLaunchTemplate)'
    note: This row applies only if the pool has no `awsLaunchTemplate`.
  - *fixedImage
  - *eksImage
  - effect: unknown
    fields: [MachinePool.version]
    when: >-
      cluster.?kind.orValue("") != "AWSManagedControlPlane"
      && minor(self.MachinePool.version) == minor(oldSelf.MachinePool.version)
      && !self.awsLaunchTemplate.exists(key, key.startsWith("imageLookup"))
    note: >-
      This row applies only if you change the patch version, the launch template has no `imageLookup` field, and `check`
      cannot find the Cluster's AWSManagedControlPlane.
  - *otherImage
  - *launchTemplate
  - *nodeGroup
  - *eksGroup
  - effect: replace
    fields: [BootstrapConfig]
    note: >-
      New user data creates a new version of the launch template. That includes an edit of the Secret that
      `bootstrap.dataSecretName` names, or of one from which the bootstrap configuration takes a file.
  - *notCompared
  - effect: none
    fields: [instanceType]
    ignoredUntil: newPool
    note: the AWS provider ignores edits of the field once the node group exists
  - effect: none
    fields: [labels, taints, scaling, updateConfig, nodeRepairConfig, amiVersion, roleName, roleAdditionalPolicies,
      eksNodegroupName, Cluster]
  immutable:
    always: [diskSize, amiType, capacityType, subnetIDs, availabilityZones, availabilityZoneSubnetType, remoteAccess,
      awsLaunchTemplate.name, eksNodegroupName]
    onceSet: [roleName]
    filledIn: [roleName]
    computed:
    # A longer name is replaced by a hash.
    - field: eksNodegroupName
      value: &eksName 'object.metadata.namespace + "_" + object.metadata.name.replace(".", "_")'
      when: size(object.metadata.namespace + "_" + object.metadata.name) < 64
    pointers: {v1beta2: [diskSize, remoteAccess, remoteAccess.sshKeyName]}
  mayBeRefused:
  - *toSpot
  - *fromSpot
  - *rootVolume
  - field: updateConfig.maxUnavailablePercentage
    when: >-
      has(self.updateConfig.maxUnavailablePercentage) && !has(oldSelf.?updateConfig.maxUnavailablePercentage)
      && !has(self.updateConfig.maxUnavailable) && (!has(oldSelf.?updateConfig.maxUnavailable) || stored && !trimmed)
    message: >-
      it cannot be combined with maxUnavailable, which stays in the stored object if it is a default, so first sync
      maxUnavailable with the value 1, and then replace it
  refused:
  - field: updateConfig.maxUnavailablePercentage
    when: has(self.updateConfig.maxUnavailablePercentage) && has(self.updateConfig.maxUnavailable)
    message: >-
      cannot be combined with maxUnavailable; if that is a stored default, first sync maxUnavailable with the value 1,
      and then replace it
  - field: awsLaunchTemplate
    when: has(self.awsLaunchTemplate) != has(oldSelf.awsLaunchTemplate)
    message: cannot be added or removed
  - field: awsLaunchTemplate
    when: has(self.awsLaunchTemplate) && (has(self.instanceType) || has(self.diskSize))
    message: cannot be combined with spec.instanceType or spec.diskSize
  - field: awsLaunchTemplate.iamInstanceProfile
    when: self.awsLaunchTemplate.iamInstanceProfile != ""
    message: is not allowed in a managed node group

- kind: ROSAMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1beta2]
  scaling: [{section: autoscaling, min: minReplicas, max: maxReplicas, autoscales: always}]
  note: Edits of unlisted fields are sent to the ROSA service, and `check` does not know their effect.
  inherits: {Cluster.clusterRegistryConfig: clusterRegistryConfig}
  defaults: {autoRepair: true, nodeDrainGracePeriod: 0s, updateConfig.rollingUpdate.maxSurge: 1,
    updateConfig.rollingUpdate.maxUnavailable: 0}
  effects:
  - effect: replace
    fields: [version]
    when: self.?version.orValue("") != ""
    note: This row applies if you set or change the field, but not if you remove it.
  - effect: replace
    fields: [Cluster.clusterRegistryConfig]
    note: ROSA recreates the nodes of every pool in the cluster.
  - effect: none
    fields: [version, MachinePool.version, MachinePool.bootstrap]
  - effect: none
    fields: [autoscaling, updateConfig, nodeDrainGracePeriod, autoRepair]
    note: ROSA runs the pool as a HyperShift NodePool, which does not replace nodes when these fields change.
  immutable:
    always: [additionalTags, additionalSecurityGroups]
    whileSet: [nodePoolName, subnet, volumeSize]
    pointers: {v1beta2: [additionalTags.*]}

- kind: AWSManagedControlPlane
  group: controlplane
  role: hostedControlPlane
  versions: [v1beta1, v1beta2]
  note: If you skip Kubernetes minor versions, the provider upgrades the control plane through them one at a time.
  reachesPools: &shared [additionalTags, imageLookupFormat, imageLookupOrg, imageLookupBaseOS, network.subnets,
    network.securityGroupOverrides.node, network.securityGroupOverrides.lb, network.securityGroupOverrides.node-eks-additional]
  harmless: [accessConfig, accessEntries, addons, associateOIDCProvider, bastion, bootstrapSelfManagedAddons, disableVPCCNI,
    encryptionConfig, endpointAccess, iamAuthenticatorConfig, kubeProxy, logging, network, oidcIdentityProviderConfig,
    partition, restrictPrivateSubnets, roleAdditionalPolicies, roleName, rolePath, rolePermissionsBoundary,
    secondaryCidrBlock, sshKeyName, tokenMethod, upgradePolicy, vpcCni, controlPlaneScalingConfig,
    oidcIdentityProviderConfigs, podIdentityAssociations]
  newMachinesOnly: &imageLookup [imageLookupFormat, imageLookupOrg, imageLookupBaseOS]
  defaults:
    accessConfig?.authenticationMode: config_map
  immutable:
    always: [region, eksClusterName]
    whileSet: [encryptionConfig.provider]
    computed:
    - {field: eksClusterName, value: *eksName, when: &shortName 'size(object.metadata.namespace + "_" + object.metadata.name) < 100'}
    pointers: {v1beta2: []}
  mayBeRefused: &bastionDoubts
  - field: bastion.disableIngressRules
    when: >-
      stored && self.bastion.disableIngressRules && !has(self.bastion.allowedCIDRBlocks)
      && "0.0.0.0/0" in oldSelf.bastion.allowedCIDRBlocks
    message: it cannot be combined with allowedCIDRBlocks, which stays in the stored object if it is a default
  refused:
  - &bastion
    field: bastion.disableIngressRules
    when: >-
      self.bastion.disableIngressRules && (has(self.bastion.allowedCIDRBlocks) ? size(self.bastion.allowedCIDRBlocks) > 0
      : !oldSelf.?bastion.disableIngressRules.orValue(false) && !has(oldSelf.?bastion.allowedCIDRBlocks))
    message: needs an empty list in bastion.allowedCIDRBlocks, because the provider has filled that field in if it was omitted
  - &eksVersion
    field: version
    when: minor(self.version) < minor(oldSelf.version)
    message: cannot be lowered to an older minor version
  - &encryption
    field: encryptionConfig
    when: has(oldSelf.encryptionConfig) && !has(self.encryptionConfig)
    message: cannot be removed
  - field: accessConfig
    when: has(oldSelf.accessConfig) && !has(self.accessConfig)
    message: cannot be removed
  - field: accessConfig.authenticationMode
    when: >-
      self.accessConfig.authenticationMode != oldSelf.accessConfig.authenticationMode
      && (oldSelf.accessConfig.authenticationMode == "api" || self.accessConfig.authenticationMode == "config_map")
    message: can only move from config_map toward api
  - &ipFamily
    field: network.vpc.ipv6
    when: has(self.?network.vpc.ipv6) != has(oldSelf.?network.vpc.ipv6)
    message: the IP family cannot change

- kind: AWSManagedControlPlaneTemplate
  group: controlplane
  role: template
  immutable:
    always: [region]
    whileSet: [encryptionConfig.provider]
    pointers: {v1beta2: []}
  refused: [*bastion, *eksVersion, *encryption, *ipFamily]
  mayBeRefused: *bastionDoubts

- kind: ROSAControlPlane
  group: controlplane
  role: hostedControlPlane
  versions: [v1beta2]
  reachesPools: [clusterRegistryConfig]
  harmless: [additionalTags, auditLogRoleARN, autoNode, availabilityZones, channel, channelGroup, cloudWatchlogForwarder,
    defaultMachinePoolSpec, deleteProtection, endpointAccess, etcdEncryptionKMSARN, externalAuthProviders, installerRoleARN, network, region,
    rolesRef, rosaNetworkRef, rosaRoleConfigRef, s3LogForwarder, subnets, supportRoleARN, versionGate, workerRoleARN]
  defaults: {fips: Disabled, enableExternalAuthProviders: false}
  immutable:
    whileSet: [rosaClusterName, domainPrefix, fips, oidcID, enableExternalAuthProviders, billingAccount, provisionShardID,
      trustPolicyExternalID, ec2MetadataHttpTokens]
    pointers: {v1beta2: []}

- kind: AWSCluster
  group: infrastructure
  role: cluster
  reachesPools: *shared
  newMachinesOnly: *imageLookup
  harmless: [bastion, controlPlaneLoadBalancer, network, partition, s3Bucket, secondaryControlPlaneLoadBalancer, sshKeyName]
  defaults: &clusterDefaults
    controlPlaneLoadBalancer.scheme: internet-facing
    controlPlaneLoadBalancer.loadBalancerType: classic
    controlPlaneLoadBalancer.additionalListeners.*.protocol: TCP
    secondaryControlPlaneLoadBalancer?.scheme: internet-facing
    secondaryControlPlaneLoadBalancer?.loadBalancerType: classic
    secondaryControlPlaneLoadBalancer.additionalListeners.*.protocol: TCP
    identityRef: {kind: AWSClusterControllerIdentity, name: default}
    network.vpc.availabilityZoneSelection: Ordered
    network.vpc.availabilityZoneUsageLimit: 3
    network.vpc.subnetSchema: PreferPrivate
  formats: {controlPlaneLoadBalancer.scheme: caseless}
  immutable:
    always: [region, controlPlaneLoadBalancer.scheme, controlPlaneLoadBalancer.name, controlPlaneLoadBalancer.targetGroupIPType,
      secondaryControlPlaneLoadBalancer.name, secondaryControlPlaneLoadBalancer.scheme, secondaryControlPlaneLoadBalancer.targetGroupIPType]
    onceSet: [controlPlaneEndpoint, network.vpc.id]
    filledIn: [controlPlaneEndpoint.host, controlPlaneEndpoint.port, network.vpc.id]
    exceptWhen:
    - field: secondaryControlPlaneLoadBalancer
      when: '!has(oldSelf.secondaryControlPlaneLoadBalancer) || !has(self.secondaryControlPlaneLoadBalancer)'
      message: only if it adds the load balancer
    - field: controlPlaneEndpoint
      when: oldSelf.controlPlaneLoadBalancer.loadBalancerType == "disabled" && !has(oldSelf.controlPlaneEndpoint)
      message: if it adds the endpoint of a load balancer that the provider does not manage
    pointers: {v1beta2: []}
  mayBeRefused: *bastionDoubts
  refused:
  - *bastion
  - field: metadata.annotations
    when: >-
      cel.bind(key, "cluster.x-k8s.io/managed-by", key in oldObject.metadata.annotations && !object.metadata.?annotations[?key].hasValue()
      && (!stored || oldObject.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"].contains(key)))
    message: the annotation cluster.x-k8s.io/managed-by cannot be removed
  - field: secondaryControlPlaneLoadBalancer
    when: has(oldSelf.secondaryControlPlaneLoadBalancer) && !has(self.secondaryControlPlaneLoadBalancer)
    message: cannot be removed
  - field: secondaryControlPlaneLoadBalancer.loadBalancerType
    when: >-
      (self.secondaryControlPlaneLoadBalancer.loadBalancerType == "disabled")
      != (oldSelf.secondaryControlPlaneLoadBalancer.loadBalancerType == "disabled")
    message: cannot change to or from disabled
  - field: controlPlaneLoadBalancer.loadBalancerType
    when: (self.controlPlaneLoadBalancer.loadBalancerType == "disabled") != (oldSelf.controlPlaneLoadBalancer.loadBalancerType == "disabled")
    message: cannot change to or from disabled
  - field: controlPlaneLoadBalancer.healthCheckProtocol
    when: >-
      oldSelf.controlPlaneLoadBalancer.loadBalancerType != "classic"
      && self.controlPlaneLoadBalancer.?healthCheckProtocol != oldSelf.controlPlaneLoadBalancer.?healthCheckProtocol
    message: &onlyClassic can change only on a classic load balancer
  - field: secondaryControlPlaneLoadBalancer.healthCheckProtocol
    when: >-
      oldSelf.secondaryControlPlaneLoadBalancer.loadBalancerType != "classic"
      && self.secondaryControlPlaneLoadBalancer.?healthCheckProtocol != oldSelf.secondaryControlPlaneLoadBalancer.?healthCheckProtocol
    message: *onlyClassic
  - field: secondaryControlPlaneLoadBalancer
    when: '!has(oldSelf.secondaryControlPlaneLoadBalancer) && self.secondaryControlPlaneLoadBalancer.scheme == "internal"'
    message: cannot be added later with the scheme internal

- kind: AWSClusterTemplate
  group: infrastructure
  role: template
  defaults: *clusterDefaults
  immutable:
    always: ["*"]
    templateMetadata: true
    defaulted: [bastion.allowedCIDRBlocks, network.cni]
    pointers:
      v1beta2: [additionalTags, additionalTags.*, sshKeyName, network.vpc.ipamPool, network.vpc.ipv6,
        network.vpc.ipv6.egressOnlyInternetGatewayId, network.vpc.ipv6.ipamPool, network.vpc.internetGatewayId,
        network.vpc.carrierGatewayId, network.vpc.tags, network.vpc.tags.*, network.vpc.elasticIpPool,
        network.vpc.elasticIpPool.publicIpv4Pool, network.subnets.*.routeTableId, network.subnets.*.natGatewayId, network.subnets.*.tags,
        network.subnets.*.tags.*, network.subnets.*.parentZoneName, network.cni, network.securityGroupOverrides,
        network.securityGroupOverrides.*, "*.healthCheck", "*.additionalListeners.*.healthCheck", "*.additionalListeners.*.healthCheck.*",
        s3Bucket.presignedURLDuration, s3Bucket.bestEffortDeleteObjects]

- kind: AWSMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    onceSet: [instanceMetadataOptions]
    defaulted: [hostAffinity, ignition.version, ignition.storageType]
    # Releases that store v1beta2 drop these fields of v1beta1.
    mutableFields: [failureDomain, subnet.arn, additionalSecurityGroups.*.arn]
    pointers:
      v1beta2: [providerID, instanceID, ami.id, additionalTags, additionalTags.*, publicIP, elasticIpPool, elasticIpPool.publicIpv4Pool,
        additionalSecurityGroups.*.id, subnet, subnet.id, securityGroupOverrides, securityGroupOverrides.*, sshKeyName,
        rootVolume.throughput, rootVolume.encrypted, nonRootVolumes.*.throughput, nonRootVolumes.*.encrypted, uncompressedUserData,
        ignition.proxy, ignition.proxy.httpProxy, ignition.proxy.httpsProxy, ignition.tls, spotMarketOptions.maxPrice, privateDnsName,
        privateDnsName.*, capacityReservationId, dynamicHostAllocation, dynamicHostAllocation.tags, dynamicHostAllocation.tags.*]
  defaults:
    instanceMetadataOptions?.httpEndpoint: enabled
    instanceMetadataOptions?.httpProtocolIpv6: disabled
    instanceMetadataOptions?.httpPutResponseHopLimit: 1
    instanceMetadataOptions?.httpTokens: optional
    instanceMetadataOptions?.instanceMetadataTags: disabled
  nullable: [spotMarketOptions, ignition]

- kind: AWSMachine
  group: infrastructure
  role: other
  immutable:
    always: ["*"]
    except: [providerID, instanceID, additionalTags, additionalSecurityGroups, cloudInit.secretPrefix, cloudInit.secretCount,
      cloudInit.secureSecretsBackend, privateDnsName.enableResourceNameDnsAAAARecord, privateDnsName.enableResourceNameDnsARecord]
    defaulted: [hostAffinity, ignition.version, ignition.storageType, instanceMetadataOptions]

- kind: AWSFargateProfile
  group: infrastructure
  role: other
  immutable:
    always: ["*"]
    except: [additionalTags]
    filledIn: [roleName]
    computed: [{field: profileName, value: *eksName, when: *shortName}]
    exceptWhen:
    - field: roleName
      when: stored && !has(oldSelf.roleName)
      message: if it names the provider's default role before the provider has stored that
    pointers: {v1beta2: [selectors.*.labels.*]}

- kind: AWSClusterControllerIdentity
  group: infrastructure
  role: other
  immutable:
    always: ["*"]
    pointers: {v1beta2: [allowedNamespaces]}

- kind: AWSClusterRoleIdentity
  group: infrastructure
  role: other
  refused:
  - field: sourceIdentityRef
    when: has(oldSelf.sourceIdentityRef) && !has(self.sourceIdentityRef)
    message: cannot be removed

- kind: AWSClusterStaticIdentity
  group: infrastructure
  role: other
  immutable: {always: [secretRef]}

- kind: ROSANetwork
  group: infrastructure
  role: other
  immutable:
    whileSet: [availabilityZoneCount, availabilityZones, region, stackName]

- kind: ROSARoleConfig
  group: infrastructure
  role: other
  immutable:
    whileSet: [accountRoleConfig.prefix, accountRoleConfig.trustPolicyExternalID, accountRoleConfig.version, operatorRoleConfig.oidcID,
      operatorRoleConfig.prefix]

arguments:
- kinds: [EKSConfigTemplate, EKSConfig]
  components:
  - {name: kubelet, from: [{field: kubeletExtraArgs}]}

- kinds: [NodeadmConfigTemplate, NodeadmConfig]
  components:
  - name: kubelet
    from:
    - {field: kubelet.config, kubeletConfiguration: true}
    - {field: kubelet.flags}
