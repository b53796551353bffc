name: AWS
sources:
- repository: kubernetes-sigs/cluster-api-provider-aws
  revision: 2cf09d785
  files: [pkg/cloud/services/ec2/launchtemplate.go, pkg/cloud/services/eks/nodegroup.go, pkg/cloud/services/eks/roles.go,
    pkg/cloud/services/autoscaling, exp/controllers, controlplane/rosa/controllers, webhooks, exp/webhooks, controlplane/eks/webhooks, config/crd,
    bootstrap/eks]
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
    fields: [minSize, maxSize, defaultCoolDown, defaultInstanceWarmup, refreshPreferences, suspendProcesses,
      capacityRebalance, mixedInstancesPolicy, lifecycleHooks, ignition, Cluster]
  manual:
  - field: refreshPreferences.disable
    when: self.refreshPreferences.disable
    message: spec.refreshPreferences.disable is set
  - field: suspendProcesses
    when: self.suspendProcesses.?processes.instanceRefresh.orValue(self.suspendProcesses.?all.orValue(false))
    message: the autoscaling group has its instance refresh suspended

- kind: AWSManagedMachinePool
  group: infrastructure
  role: machinePool
  copiesDesiredSize: true
  versions: [v1beta1, v1beta2]
  scaling: [{section: scaling, min: minSize, max: maxSize, autoscales: never}]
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
    note: New user data creates a new version of the launch template.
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
      awsLaunchTemplate.name]
    whileSet: [roleName, eksNodegroupName]
  refused:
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
    secondaryCidrBlock, sshKeyName, tokenMethod, upgradePolicy, vpcCni]
  newMachinesOnly: &imageLookup [imageLookupFormat, imageLookupOrg, imageLookupBaseOS]
  defaults:
    accessConfig?.authenticationMode: config_map
  immutable:
    always: [region]
    whileSet: [eksClusterName, encryptionConfig.provider]
  refused:
  - field: version
    when: minor(self.version) < minor(oldSelf.version)
    message: cannot be lowered to an older minor version
  - field: encryptionConfig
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
  - field: network.vpc.ipv6
    when: has(self.?network.vpc.ipv6) != has(oldSelf.?network.vpc.ipv6)
    message: the IP family cannot change

- kind: ROSAControlPlane
  group: controlplane
  role: hostedControlPlane
  versions: [v1beta2]
  reachesPools: [clusterRegistryConfig]
  harmless: [additionalTags, auditLogRoleARN, autoNode, availabilityZones, channel, channelGroup, cloudWatchlogForwarder,
    defaultMachinePoolSpec, endpointAccess, etcdEncryptionKMSARN, externalAuthProviders, installerRoleARN, network, region,
    rolesRef, rosaNetworkRef, rosaRoleConfigRef, s3LogForwarder, subnets, supportRoleARN, versionGate, workerRoleARN]
  defaults: {fips: Disabled, enableExternalAuthProviders: false}
  immutable:
    whileSet: [rosaClusterName, domainPrefix, fips, oidcID, enableExternalAuthProviders, billingAccount, provisionShardID,
      trustPolicyExternalID]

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
    identityRef: {kind: AWSClusterControllerIdentity, name: default}
    network.vpc.availabilityZoneSelection: Ordered
    network.vpc.availabilityZoneUsageLimit: 3
    network.vpc.subnetSchema: PreferPrivate
  formats: {controlPlaneLoadBalancer.scheme: caseless}
  immutable:
    always: [region, controlPlaneLoadBalancer.scheme]
    whileSet: [controlPlaneEndpoint, network.vpc.id, controlPlaneLoadBalancer.name, controlPlaneLoadBalancer.targetGroupIPType,
      secondaryControlPlaneLoadBalancer.name, secondaryControlPlaneLoadBalancer.scheme]
  refused:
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
    defaulted: [bastion.allowedCIDRBlocks, network.cni, secondaryControlPlaneLoadBalancer.loadBalancerType,
      secondaryControlPlaneLoadBalancer.scheme, secondaryControlPlaneLoadBalancer.additionalListeners.*.protocol]

- kind: AWSMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    defaulted: [hostAffinity, ignition.version, ignition.storageType, instanceMetadataOptions]
  defaults:
    instanceMetadataOptions?.httpEndpoint: enabled
    instanceMetadataOptions?.httpProtocolIpv6: disabled
    instanceMetadataOptions?.httpPutResponseHopLimit: 1
    instanceMetadataOptions?.httpTokens: optional
    instanceMetadataOptions?.instanceMetadataTags: disabled
  nullable: [spotMarketOptions, ignition]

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
