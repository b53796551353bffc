name: Hetzner
sources:
- repository: syself/cluster-api-provider-hetzner
  revision: 1c4fe745f
  files: [pkg/webhook, config/crd]
  compared: [HCloudMachineTemplate, HetznerBareMetalMachineTemplate, HetznerCluster]
imageNames:
  HCloudMachineTemplate: [imageName]
  HetznerBareMetalMachineTemplate: [installImage.image.name, installImage.image.url, installImage.image.path]
fixedImages:
  HCloudMachineTemplate: [imageName, imageURL]
  HetznerBareMetalMachineTemplate: [installImage.image]
kinds:
- kind: HCloudMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    templateMetadata: true
    pointers: {v1beta1: [providerID, placementGroupName, publicNetwork]}
  defaults: {"publicNetwork?.enableIPv4": true, "publicNetwork?.enableIPv6": true}

- kind: HetznerBareMetalMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    templateMetadata: true
    defaulted: [sshSpec.portAfterCloudInit]
    pointers: {v1beta1: [providerID, hostSelector.matchLabels, hostSelector.matchLabels.*]}
  defaults: &bareMetalDefaults {installImage.swraid: 0, installImage.swraidLevel: 1, sshSpec.portAfterInstallImage: 22}

- kind: HetznerClusterTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    templateMetadata: true
    defaulted: [hetznerSecretRef.name, hetznerSecretRef.key]
  defaults: &clusterDefaults
    controlPlaneLoadBalancer.algorithm: round_robin
    controlPlaneLoadBalancer.enabled: true
    controlPlaneLoadBalancer.port: 6443
    controlPlaneLoadBalancer.type: lb11
    hcloudNetwork.cidrBlock: 10.0.0.0/16
    hcloudNetwork.networkZone: eu-central
    hcloudNetwork.subnetCidrBlock: 10.0.0.0/24
    hcloudPlacementGroups.*.type: spread

- kind: HetznerCluster
  group: infrastructure
  role: cluster
  harmless: [controlPlaneLoadBalancer, controlPlaneRegions, hcloudPlacementGroups, hetznerSecretRef,
    skipCreatingHetznerSecretInWorkloadCluster, sshKeys]
  defaults: *clusterDefaults
  immutable:
    always: [hcloudNetwork, controlPlaneLoadBalancer.enabled, controlPlaneLoadBalancer.port, controlPlaneLoadBalancer.region]
    pointers: {v1beta1: []}
  refused:
  - field: controlPlaneLoadBalancer.enableProxyProtocol
    when: oldSelf.controlPlaneLoadBalancer.enableProxyProtocol && !self.controlPlaneLoadBalancer.?enableProxyProtocol.orValue(false)
    message: cannot be disabled
  - field: controlPlaneRegions
    when: >-
      oldSelf.hcloudNetwork.enabled && cel.bind(zone, {"fsn1": "eu-central", "nbg1": "eu-central", "hel1": "eu-central", "ash": "us-east",
      "hil": "us-west", "sin": "ap-southeast"}, self.controlPlaneRegions.exists(r, zone[r] != zone[oldSelf.controlPlaneRegions[0]]))
    message: cannot change to another network zone while hcloudNetwork is enabled

- kind: HCloudMachine
  group: infrastructure
  role: other
  immutable:
    always: [type, imageName, imageURL, imageURLCommand, sshKeys, placementGroupName]

- kind: HetznerBareMetalMachine
  group: infrastructure
  role: other
  defaults: *bareMetalDefaults
  immutable:
    always: [installImage, sshSpec, hostSelector]
    onceSet: [providerID]
    filledIn: [providerID]
    defaulted: [sshSpec.portAfterCloudInit]

- kind: HetznerBareMetalHost
  group: infrastructure
  role: other
  immutable: {always: [serverID]}
