name: Google Cloud
sources:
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
    fields: [linuxNodeConfig]
  - effect: none
    fields: [kubernetesLabels, kubernetesTaints]
    note: >-
      GKE [updates the existing nodes](https://cloud.google.com/kubernetes-engine/docs/how-to/update-existing-nodepools)
      instead of replacing them.
  - effect: unknown
    fields: [additionalLabels, nodeNetwork.tags, nodeLocations]
    note: The provider sends the edit to GKE, and `check` does not know whether GKE then replaces nodes.
  - effect: none
    fields: [MachinePool.version, MachinePool.bootstrap, imageType, scaling]
  - effect: none
    fields: [diskSizeGB]
    ignoredUntil: newPool
    note: the GCP provider ignores edits of the field once the node pool exists
  immutable:
    always: [machineType, instanceType, nodePoolName, diskSizeGb, diskType, localSsdCount, management, maxPodsPerNode,
      nodeSecurity, nodeNetwork.podRangeName, nodeNetwork.createPodRange, nodeNetwork.podRangeCidrBlock, preemptible, spot]

- kind: GCPManagedMachinePoolTemplate
  group: infrastructure
  role: template
  immutable:
    always: [machineType, instanceType, nodePoolName, diskSizeGb, diskType, localSsdCount, management, maxPodsPerNode,
      nodeSecurity, nodeNetwork.podRangeName, nodeNetwork.createPodRange, nodeNetwork.podRangeCidrBlock]

- kind: GCPManagedControlPlane
  group: infrastructure
  role: hostedControlPlane
  versions: [v1beta1]
  harmless: [binaryAuthorization, clusterNetwork, clusterSecurity, controlPlaneVersion, description, enableIdentityService,
    endpoint, loggingService, master_authorized_networks_config, monitoringService]
  immutable:
    always: [project, location, enableAutopilot]
    whileSet: [clusterName]

- kind: GCPManagedCluster
  group: infrastructure
  role: cluster
  harmless: [additionalLabels, loadBalancer, network, resourceManagerTags, serviceEndpoints]
  immutable:
    always: [project, region, credentialsRef]

- kind: GCPCluster
  group: infrastructure
  role: cluster
  harmless: [additionalLabels, failureDomains, network, resourceManagerTags, serviceEndpoints]
  defaults: &clusterDefaults
    loadBalancer.internalLoadBalancer?.internalAccess: Regional
    network.firewall.defaultRulesManagement: Managed
    network.firewall.firewallRules.*.direction: Ingress
    network.firewall.firewallRules.*.priority: 1000
    network.minPortsPerVm: 64
    network.mtu: 1460
    network.subnets.*.purpose: PRIVATE_RFC_1918
    network.subnets.*.stackType: IPV4_ONLY
  immutable:
    always: [project, region, credentialsRef, loadBalancer]

- kind: GCPClusterTemplate
  group: infrastructure
  role: template
  defaults: *clusterDefaults
  immutable:
    always: ["*"]

- kind: GCPMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
  defaults: {ipForwarding: Enabled}
