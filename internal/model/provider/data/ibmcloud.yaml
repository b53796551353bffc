name: IBM Cloud
sources:
- repository: kubernetes-sigs/cluster-api-provider-ibmcloud
  revision: "290ac1e5"
  files: [api/powervs, api/vpc, internal/webhooks]
since: v1beta2
fixedImages:
  IBMPowerVSMachineTemplate: [image, imageRef]
  IBMVPCMachineTemplate: [image, imageName]
kinds:
- kind: IBMPowerVSMachineTemplate
  group: infrastructure
  role: template
  note: The provider accepts edits of this kind.

- kind: IBMPowerVSCluster
  group: infrastructure
  role: cluster
  immutable:
    whileSet: [topology, cosInstance.type, network.type, vpc.type, workspace.type]
  refused:
  # The releases that have no field topology accept another zone.
  - field: zone
    when: has(oldSelf.topology) && self.zone != oldSelf.zone
    message: field is immutable
  - field: loadBalancers
    when: >-
      oldSelf.loadBalancers.exists(old, self.loadBalancers.exists(kept, kept.provision.name == old.provision.name &&
      old.provision.additionalListeners.exists(a, kept.provision.additionalListeners.exists(b,
      a.port == b.port && a.?protocol == b.?protocol && a.?selector.orValue({}) != b.?selector.orValue({})))))
    message: cannot change the selector of an existing listener
  mayBeRefused:
  # Older releases have the listeners outside of the section provision.
  - field: loadBalancers
    when: >-
      oldSelf.loadBalancers.exists(old, self.loadBalancers.exists(kept, !old.?provision.name.hasValue() &&
      old.?provision.orValue(old).additionalListeners.exists(a, kept.?provision.orValue(kept).additionalListeners.exists(b,
      a.port == b.port && a.?protocol == b.?protocol && a.?selector.orValue({}) != b.?selector.orValue({})))))
    message: the selector of a listener is immutable, and the provider may take the old and the new listener for the same one

- kind: IBMPowerVSClusterTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    templateMetadata: true
    # The CRD of v1beta2 has these defaults, and that of v1beta3 has none.
    defaulted: [dhcpServer.dnsServer, dhcpServer.snat, ignition.version, loadBalancers.*.public]
    # Releases that store v1beta3 drop these fields of v1beta2. They keep the ID of a load balancer only if it lacks
    # the field public, which the CRD fills in.
    mutableFields: [dhcpServer.id, loadBalancers.*.id, network.regex, resourceGroup.regex, serviceInstance.regex, vpcSubnets]
    mutableWhen:
    - field: dhcpServer
      when: self.?network.id.orValue("") != "" || self.?network.name.orValue("") != ""
      message: if `network` has an ID or a name
    - field: serviceInstance.id
      when: self.serviceInstanceID != ""
      message: if `serviceInstanceID` is set
    - field: transitGateway.globalRouting
      when: self.transitGateway.id != ""
      message: if the gateway has an ID
    - field: vpcSecurityGroups.*.rules
      when: &existingGroup self.vpcSecurityGroups.exists(group, has(group.id))
      message: in a security group that has an ID
    - field: vpcSecurityGroups.*.tags
      when: *existingGroup
      message: in a security group that has an ID

- kind: IBMVPCMachineTemplate
  group: infrastructure
  role: template
  note: The provider accepts edits of the fields that are not listed below.
  defaults: &volumeDefaults
    additionalVolumes.*.deleteVolumeOnInstanceDelete: true
    additionalVolumes.*.profile: general-purpose
  refused: &volumes
  - field: additionalVolumes
    when: has(self.additionalVolumes) && !oldSelf.additionalVolumes.all(volume, volume in self.additionalVolumes)
    message: can gain volumes, but the existing ones cannot be changed or removed

- kind: IBMVPCMachine
  group: infrastructure
  role: other
  defaults: *volumeDefaults
  refused: *volumes
