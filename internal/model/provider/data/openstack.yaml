name: OpenStack
sources:
- {repository: kubernetes-sigs/cluster-api-provider-openstack, revision: e52de58ab, files: [pkg/webhooks, config/crd]}
since: v1beta1
imageNames:
  OpenStackMachineTemplate: [image, image.filter.name]
fixedImages:
  OpenStackMachineTemplate: [image, imageUUID]
kinds:
- kind: OpenStackCluster
  group: infrastructure
  role: cluster
  note: The provider's webhook allows edits of certain fields only, and refuses all other edits.
  harmless: [bastion, controlPlaneAvailabilityZones, controlPlaneOmitAvailabilityZone, managedSecurityGroups, managedSubnets,
    primarySubnet, apiServerLoadBalancer, apiServer.managedLoadBalancer]
  defaults: &clusterDefaults
    apiServerLoadBalancer?.enabled: true
    apiServer.managedLoadBalancer?.enabled: true
    bastion?.enabled: true
    identityRef?.type: Secret
  nullable: [disableAPIServerFloatingIP, disableExternalNetwork, disablePortSecurity, enableExternalNetwork,
    apiServer.enableFloatingIP, managedNetwork.enablePortSecurity, apiServerLoadBalancer.enabled,
    apiServer.managedLoadBalancer.enabled, networkMTU, managedNetwork.mtu]
  immutable:
    always: [tags, router, managedRouter, managedNetwork, networkMTU, externalNetwork, externalRouterIPs,
      disableExternalNetwork, enableExternalNetwork, disablePortSecurity, disableAPIServerFloatingIP, identityRef.region,
      managedSubnets.*.cidr, managedSubnets.*.allocationPools, apiServer.enableFloatingIP,
      apiServerLoadBalancer.enabled, apiServerLoadBalancer.additionalPorts, apiServerLoadBalancer.provider,
      apiServerLoadBalancer.network, apiServerLoadBalancer.subnets, apiServerLoadBalancer.availabilityZone,
      apiServerLoadBalancer.flavor, apiServer.managedLoadBalancer.enabled, apiServer.managedLoadBalancer.additionalPorts,
      apiServer.managedLoadBalancer.provider, apiServer.managedLoadBalancer.network, apiServer.managedLoadBalancer.subnets,
      apiServer.managedLoadBalancer.availabilityZone, apiServer.managedLoadBalancer.flavor]
    whileSet: [controlPlaneEndpoint, network, subnets, apiServerFixedIP, apiServerFloatingIP, apiServerPort,
      apiServer.fixedIP, apiServer.floatingIP, apiServer.port]
  refused:
  - field: managedSubnets
    when: size(self.?managedSubnets.orValue([])) != size(oldSelf.?managedSubnets.orValue([]))
    message: cannot gain or lose a subnet
  - field: managedSecurityGroups
    when: has(oldSelf.managedSecurityGroups) && !has(self.managedSecurityGroups)
    message: cannot be removed
  - field: bastion
    when: oldSelf.bastion.enabled && !has(self.bastion)
    message: must be disabled before it is removed

- kind: OpenStackClusterTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    defaulted: [bastion.spec.identityRef.type, bastion.spec.rootVolume.availabilityZone.from,
      bastion.spec.additionalBlockDevices.*.storage.volume.availabilityZone.from]
  defaults: *clusterDefaults

- kind: OpenStackMachineTemplate
  group: infrastructure
  role: template
  defaults:
    additionalBlockDevices.*.storage.volume.availabilityZone?.from: Name
    identityRef?.type: Secret
    rootVolume.availabilityZone?.from: Name
  immutable:
    always: ["*"]
    mutableFields: [ports.*.allowedAddressPairs]
  note: You can edit `allowedAddressPairs` in provider v0.15.0-beta.0, but not in v0.14.7.
