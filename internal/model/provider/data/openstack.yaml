name: OpenStack
sources:
- repository: kubernetes-sigs/cluster-api-provider-openstack
  revision: e52de58ab
  files: [pkg/webhooks, config/crd]
  compared: [OpenStackCluster, OpenStackMachineTemplate]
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
      apiServer.managedLoadBalancer.availabilityZone, apiServer.managedLoadBalancer.flavor,
      network, subnets, apiServerFixedIP, apiServerFloatingIP, apiServerPort, apiServer.fixedIP, apiServer.floatingIP, apiServer.port]
    onceSet: [controlPlaneEndpoint]
    filledIn: [controlPlaneEndpoint.host, controlPlaneEndpoint.port]
    pointers:
      v1beta1: [apiServerPort, apiServerFixedIP, apiServerFloatingIP, apiServerLoadBalancer.provider,
        apiServerLoadBalancer.availabilityZone, apiServerLoadBalancer.flavor]
      v1beta2: [apiServer.port, apiServer.fixedIP, apiServer.floatingIP, apiServer.managedLoadBalancer.provider,
        apiServer.managedLoadBalancer.availabilityZone, apiServer.managedLoadBalancer.flavor, managedRouter, managedNetwork]
    # Without the status, mayBeRefused takes over the edits that only the status can decide.
    exceptWhen:
    - field: controlPlaneEndpoint
      when: oldSelf.controlPlaneEndpoint.?host.orValue("") == ""
      message: while the endpoint has no host
    - field: network
      when: >-
        has(oldSelf.network) && (has(oldObject.?status.network) ? self.network.id == oldObject.status.network.id
        : has(self.network.id) && !has(oldSelf.network.id))
      message: if it replaces a filter with the ID in the status
    - field: subnets
      when: >-
        has(self.network) && has(oldSelf.network) && size(self.subnets) == size(oldSelf.subnets)
        && self.subnets.all(i, s, cel.bind(old, oldSelf.subnets[i], s == old || has(old.filter)
        && (has(oldObject.?status.network.subnets)
        ? (has(s.filter) ? s.filter.?name == old.filter.?name
        : oldObject.status.network.subnets.exists(known, known.id == s.id && known.name == old.filter.name))
        : has(s.id) && !has(s.filter))))
      message: if `network` is set, and the edit replaces filters with the IDs in the status
    - field: apiServerFloatingIP
      when: >-
        has(oldObject.?status.apiServerLoadBalancer) ? self.apiServerFloatingIP == oldObject.status.apiServerLoadBalancer.ip
        : oldSelf.apiServerLoadBalancer.enabled && !has(oldSelf.apiServerFloatingIP)
      message: &statusAddress if it sets the load balancer's address in the status
    - field: apiServer.floatingIP
      when: >-
        has(oldObject.?status.apiServerManagedLoadBalancer) ? self.apiServer.floatingIP == oldObject.status.apiServerManagedLoadBalancer.ip
        : oldSelf.apiServer.managedLoadBalancer.enabled && !has(oldSelf.apiServer.floatingIP)
      message: *statusAddress
    - field: apiServerFixedIP
      when: oldSelf.disableAPIServerFloatingIP && oldSelf.?apiServerFixedIP.orValue("") == ""
      message: &noFloatingIP if it sets the field for the first time, and the API server has no floating IP
    - {field: apiServerPort, when: 'oldSelf.disableAPIServerFloatingIP && !has(oldSelf.apiServerPort)', message: *noFloatingIP}
    - {field: apiServer.fixedIP, when: '!oldSelf.apiServer.enableFloatingIP && oldSelf.apiServer.?fixedIP.orValue("") == ""', message: *noFloatingIP}
    - {field: apiServer.port, when: '!oldSelf.apiServer.enableFloatingIP && !has(oldSelf.apiServer.port)', message: *noFloatingIP}
  mayBeRefused:
  - field: network
    when: '!has(oldObject.?status.network) && has(self.network.id) && !has(oldSelf.network.id)'
    message: &onlyStatusID a filter can be replaced only by the ID that the cluster has in its status
  - field: subnets
    when: '!has(oldObject.?status.network.subnets) && self.subnets.exists(i, s, has(s.id) && !has(oldSelf.subnets[i].id))'
    message: *onlyStatusID
  - field: apiServerFloatingIP
    when: '!has(oldObject.?status.apiServerLoadBalancer) && has(self.apiServerFloatingIP) && !has(oldSelf.apiServerFloatingIP)'
    message: &onlyStatusAddress it can be set only to the address that the load balancer has in the cluster's status
  - field: apiServer.floatingIP
    when: '!has(oldObject.?status.apiServerManagedLoadBalancer) && has(self.apiServer.floatingIP) && !has(oldSelf.apiServer.floatingIP)'
    message: *onlyStatusAddress
  refused:
  - field: bastion.spec.identityRef.region
    when: cel.bind(a, oldSelf.bastion.spec.identityRef, cel.bind(b, self.bastion.spec.identityRef, a.?region != b.?region))
    message: field is immutable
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
  defaults: &machineDefaults
    additionalBlockDevices.*.storage.volume.availabilityZone?.from: Name
    identityRef?.type: Secret
    rootVolume.availabilityZone?.from: Name
  immutable:
    always: ["*"]
    mutableFields: [ports.*.allowedAddressPairs]
    pointers:
      v1beta1: &machinePointers [providerID, image.filter.name, ports.*.description, ports.*.nameSuffix, ports.*.fixedIPs.*.ipAddress,
        ports.*.trunk, ports.*.adminStateUp, ports.*.macAddress, ports.*.hostID, ports.*.vnicType, ports.*.profile, ports.*.profile.*,
        ports.*.disablePortSecurity, ports.*.enablePortSecurity, ports.*.propagateUplinkStatus, configDrive,
        additionalBlockDevices.*.storage.volume, serverGroup.filter.name, schedulerHintAdditionalProperties.*.value.*]
      v1beta2: *machinePointers
  note: You can edit `allowedAddressPairs` in provider v0.15.0-beta.0, but not in v0.14.7.

- kind: OpenStackMachine
  group: infrastructure
  role: other
  defaults: *machineDefaults
  immutable:
    always: ["*"]
    except: [providerID, instanceID, identityRef]
    mutableFields: [ports.*.allowedAddressPairs]
  refused: &region
  - field: identityRef.region
    when: has(oldSelf.identityRef) && has(self.identityRef) && oldSelf.identityRef.?region != self.identityRef.?region
    message: field is immutable

- kind: OpenStackServer
  group: infrastructure
  role: other
  defaults: *machineDefaults
  immutable:
    always: ["*"]

- kind: OpenStackFloatingIPPool
  group: infrastructure
  role: other
  refused: *region
