name: Google Cloud
sources:
- repository: kubernetes-sigs/cluster-api-provider-gcp
  revision: v1.14.0
  files: [cloud/services/container/nodepools/reconcile.go, exp/webhooks, webhooks]
- repository: kubernetes-sigs/cluster-api-provider-gcp
  revision: 5e0bb3b2
  files: [cloud/services/container/nodepools/reconcile.go, cloud/services/container/clusters/reconcile.go, exp/api/v1beta1/types.go, exp/webhooks, webhooks]
since: v1beta1
imageNames:
  GCPMachineTemplate: [image, imageFamily]
  GCPMachinePool: [image, imageFamily]
fixedImages:
  GCPMachineTemplate: [image]
  GCPMachinePool: [image]
kinds:
- kind: GCPMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1beta1]
  ignoresReplicasManagedBy: true
  image: image
  defaults: {ipForwarding: Enabled}
  effects:
  - effect: none
    fields: [MachinePool.version]
    when: has(self.image)
    note: This row applies only if `image` is set.
  manual:
  - field: "*"
    message: the instance group gets a new template, but by default only new instances use that template

- kind: GCPManagedMachinePool
  group: infrastructure
  role: machinePool
  versions: [v1beta1]
  scaling: [{section: scaling, min: minCount, max: maxCount, autoscales: unlessDisabled, switch: enableAutoscaling, defaultMax: 1}]
  ignoresReplicasManagedBy: true
  formats: {MachinePool.version: release, imageType: caseless}
  nullable: [linuxNodeConfig, kubernetesLabels.*, additionalLabels.*, management, preemptible, spot, localSsdCount,
    nodeNetwork.createPodRange, nodeSecurity.enableSecureBoot, nodeSecurity.enableIntegrityMonitoring]
  effects:
  - effect: replace
    fields: [MachinePool.version]
    when: has(self.MachinePool.version)
    note: >-
      This row applies if you set or change the version, but not if you remove it. A suffix such as `-gke.100` is ignored
      when versions are compared.
  - effect: replace
    fields: [imageType]
    when: self.?imageType.orValue("") != ""
    note: This row applies if you set or change the field, but not if you remove it.
  - effect: replace
    fields: [instanceType]
    when: >-
      cel.bind(types, [oldSelf, self].map(s, s.?instanceType.orValue(s.?machineType.orValue(""))),
      types[1] != "" && types[1] != types[0])
    note: >-
      This row applies if the pool gets another type; without `instanceType`, it has that of `machineType`. Before
      v1.14.0, the provider refuses the edit.
  - effect: replace
    fields: [nodeSecurity.workloadMetadataMode]
    when: has(self.?nodeSecurity.workloadMetadataMode)
    note: This row applies if you set or change the field, but not if you remove it.
  - effect: replace
    fields: [linuxNodeConfig]
  - effect: none
    fields: [kubernetesLabels, kubernetesTaints]
    note: >-
      GKE [updates the existing nodes](https://cloud.google.com/kubernetes-engine/docs/how-to/update-existing-nodepools)
      instead of replacing them.
  - effect: unknown
    fields: [additionalLabels, nodeNetwork.tags, nodeLocations, architectureTaintBehavior]
    note: The provider sends the edit to GKE, and `check` does not know whether GKE then replaces nodes.
  - effect: none
    fields: [MachinePool.version, MachinePool.bootstrap, imageType, instanceType, nodeSecurity.workloadMetadataMode,
      scaling, upgradeSettings]
  - effect: none
    fields: [diskSizeGB]
    ignoredUntil: newPool
    note: the GCP provider ignores edits of the field once the node pool exists
  immutable:
    always: [machineType, nodePoolName, diskSizeGb, diskType, localSsdCount, management, maxPodsPerNode, nodeSecurity,
      nodeNetwork.podRangeName, nodeNetwork.createPodRange, nodeNetwork.podRangeCidrBlock, preemptible, spot,
      reservationAffinity]
    except: [nodeSecurity.workloadMetadataMode]
    pointers:
      v1beta1: [machineType, reservationAffinity, diskSizeGb, diskType, maxPodsPerNode, nodeNetwork.podRangeName,
        nodeNetwork.podRangeCidrBlock, nodeSecurity.sandboxType, nodeSecurity.serviceAccount.email]
  mayBeRefused:
  - field: diskSizeGB
    when: has(oldObject.spec) && self.?diskSizeGB != oldSelf.?diskSizeGB
    message: the field is immutable from v1.14.0 of the provider on
  refused:
  - field: scaling
    when: '!self.scaling.enableAutoscaling && ["minCount", "maxCount", "locationPolicy"].exists(key, key in self.scaling)'
    message: cannot have minCount, maxCount or locationPolicy while autoscaling is disabled
  - field: scaling.maxCount
    when: self.scaling.maxCount < self.scaling.minCount
    message: cannot be lower than minCount

- kind: GCPManagedMachinePoolTemplate
  group: infrastructure
  role: template
  note: >-
    The provider accepts edits of this kind, because it does not register its validating webhook. The rules of
    GCPManagedMachinePool still apply to the pools that are generated from the template.

- kind: GCPManagedControlPlane
  group: infrastructure
  role: hostedControlPlane
  versions: [v1beta1]
  harmless: [binaryAuthorization, clusterNetwork, clusterSecurity, controlPlaneVersion, description, enableIdentityService,
    endpoint, loggingService, master_authorized_networks_config, monitoringConfig, monitoringService, secretManagerConfig,
    secretSyncConfig]
  immutable:
    always: [project, location, enableAutopilot, clusterName]
    computed:
    - field: clusterName
      value: object.metadata.namespace + "-" + object.metadata.name.replace(".", "-")
      when: size(object.metadata.namespace + "-" + object.metadata.name) < 40 # A longer name is replaced by a hash.
    pointers: {v1beta1: []}
  refused:
  - field: controlPlaneVersion
    when: has(oldSelf.version) && has(self.controlPlaneVersion)
    message: cannot be set on a control plane that has `version`
  - &autopilotLogging
    field: loggingService
    when: self.enableAutopilot && has(self.loggingService)
    message: cannot be set with Autopilot
  - &autopilotMonitoring
    field: monitoringService
    when: self.enableAutopilot && has(self.monitoringService)
    message: cannot be set with Autopilot
  # The webhook checks these values only in an update.
  - &loggingService
    field: loggingService
    when: has(oldObject.spec) && !(self.loggingService in ["none", "logging.googleapis.com/kubernetes"])
    message: must be none or logging.googleapis.com/kubernetes
  - &monitoringService
    field: monitoringService
    when: has(oldObject.spec) && !(self.monitoringService in ["none", "monitoring.googleapis.com/kubernetes"])
    message: must be none or monitoring.googleapis.com/kubernetes

- kind: GCPManagedControlPlaneTemplate
  group: infrastructure
  role: template
  immutable:
    always: [project, location, enableAutopilot]
    pointers: {v1beta1: []}
  refused: [*autopilotLogging, *autopilotMonitoring, *loggingService, *monitoringService]

- kind: GCPManagedCluster
  group: infrastructure
  role: cluster
  harmless: [additionalLabels, loadBalancer, network, resourceManagerTags, serviceEndpoints]
  immutable:
    always: [project, region, credentialsRef]
    pointers: {v1beta1: [credentialsRef]}

- kind: GCPManagedClusterTemplate
  group: infrastructure
  role: template
  # This kind has no defaulting webhook, so nothing adds the sections that the CRD's defaults need.
  defaults:
    <<: &itemDefaults
      loadBalancer.internalLoadBalancer?.internalAccess: Regional
      network.firewall.firewallRules.*.direction: Ingress
      network.firewall.firewallRules.*.priority: 1000
      network.subnets.*.purpose: PRIVATE_RFC_1918
      network.subnets.*.stackType: IPV4_ONLY
    network.firewall?.defaultRulesManagement: Managed
    network?.minPortsPerVm: 64
    network?.mtu: 1460
  immutable:
    always: ["*"]
    pointers: &clusterPointers
      v1beta1: [additionalLabels, additionalLabels.*, credentialsRef, serviceEndpoints,
        loadBalancer.apiServerInstanceGroupTagOverride, loadBalancer.loadBalancerType, loadBalancer.internalLoadBalancer.name,
        loadBalancer.internalLoadBalancer.subnet, loadBalancer.internalLoadBalancer.ipAddress, network.name,
        network.autoCreateSubnetworks, network.hostProject, network.loadBalancerBackendPort, network.subnets.*.description,
        network.subnets.*.enableFlowLogs, network.subnets.*.privateGoogleAccess, network.subnets.*.secondaryCidrBlocks,
        network.subnets.*.secondaryCidrBlocks.*]

- kind: GCPCluster
  group: infrastructure
  role: cluster
  harmless: [additionalLabels, failureDomains, network, resourceManagerTags, serviceEndpoints]
  defaults: &clusterDefaults
    <<: *itemDefaults
    network.firewall.defaultRulesManagement: Managed
    network.minPortsPerVm: 64
    network.mtu: 1460
  immutable:
    always: [project, region, credentialsRef, loadBalancer]
    pointers: *clusterPointers
  refused:
  - field: network.firewall.firewallRules
    when: >-
      has(oldObject.spec) && self.network.firewall.firewallRules.exists(rule, (rule.?allowed.orValue([]) + rule.?denied.orValue([])).exists(
      entry, size(entry.?ports.orValue([])) > 0 && !(entry.?IPProtocol.orValue("") in ["TCP", "UDP"])))
    message: can have ports only for the protocols TCP and UDP

- kind: GCPClusterTemplate
  group: infrastructure
  role: template
  defaults: *clusterDefaults
  immutable:
    always: ["*"]
    templateMetadata: true
    pointers: *clusterPointers
  mayBeRefused:
  - field: network
    when: >-
      !stored && (has(object.spec.template.spec.network) != has(oldObject.spec.template.spec.network) ||
      has(object.spec.template.spec.network.firewall) != has(oldObject.spec.template.spec.network.firewall))
    message: the field is immutable, and whether an absent section gets its defaults depends on the provider's release

- kind: GCPMachineTemplate
  group: infrastructure
  role: template
  note: Before v1.13.0, the provider refuses every edit of this kind.
  defaults: &machineDefaults {ipForwarding: Enabled}
  immutable:
    always: ["*"]
    except: [providerID, additionalLabels, additionalNetworkTags]
    templateMetadata: true
    pointers: &machinePointers
      v1beta1: [subnet, providerID, image, imageFamily, publicIP, rootDeviceType, serviceAccounts, shieldedInstanceConfig,
        additionalLabels.*, additionalMetadata.*.value, additionalDisks.*.deviceType, additionalDisks.*.size,
        additionalDisks.*.encryptionKey.kmsKeyServiceAccount, additionalDisks.*.encryptionKey.managedKey,
        additionalDisks.*.encryptionKey.suppliedKey, rootDiskEncryptionKey.kmsKeyServiceAccount,
        rootDiskEncryptionKey.managedKey, rootDiskEncryptionKey.suppliedKey]

- kind: GCPMachine
  group: infrastructure
  role: other
  defaults: *machineDefaults
  immutable:
    always: ["*"]
    except: [providerID, additionalLabels, additionalNetworkTags]
    pointers: *machinePointers
