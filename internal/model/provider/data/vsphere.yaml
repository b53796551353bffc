name: vSphere
sources:
- repository: kubernetes-sigs/cluster-api-provider-vsphere
  revision: 111a1ba9b
  files: [internal/webhooks, config]
  compared: [VSphereCluster (not in Supervisor mode), VSphereMachineTemplate (not in Supervisor mode)]
since: v1beta1
imageNames:
  VSphereMachineTemplate: [template, imageName]
fixedImages:
  VSphereMachineTemplate: [template, snapshot, imageName]
kinds:
- kind: VSphereClusterTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]

- kind: VSphereMachineTemplate
  group: infrastructure
  role: template
  quantities: &resources [resources.limits.*, resources.requests.*]
  immutable:
    always: ["*"]
    defaulted: [powerOffMode]
    # Releases that store v1beta2 drop these fields of v1beta1.
    mutableFields: [failureDomain, network.preferredAPIServerCidr]
    exceptWhen:
    - field: resources
      when: >-
        self.?resources.shares == oldSelf.?resources.shares && ["limits", "requests"].all(section, ["cpu", "memory"].all(name,
        self.?resources[?section][?name].orValue("0") == oldSelf.?resources[?section][?name].orValue("0")))
      message: if it only spells out a quantity of 0
    pointers:
      v1beta1: [network.devices.*.dhcp4Overrides, network.devices.*.dhcp4Overrides.*, network.devices.*.dhcp6Overrides,
        network.devices.*.dhcp6Overrides.*, customVMXKeys.*, pciDevices.*.deviceId, pciDevices.*.vendorId, nestedHV]
      v1beta2: [network.devices.*.dhcp4, network.devices.*.dhcp6, network.devices.*.mtu, network.devices.*.routes.*.metric,
        network.devices.*.dhcp4Overrides, network.devices.*.dhcp4Overrides.*, network.devices.*.dhcp6Overrides,
        network.devices.*.dhcp6Overrides.*, network.devices.*.skipIPAllocation, network.routes.*.metric, numCoresPerSocket, customVMXKeys,
        customVMXKeys.*, pciDevices.*.deviceId, pciDevices.*.vendorId, nestedHV]
  refused:
  - field: powerOffMode
    when: has(self.powerOffMode) != has(oldSelf.powerOffMode) && self.?powerOffMode.orValue("hard") != oldSelf.?powerOffMode.orValue("hard")
    message: is immutable, and defaults to hard

- kind: VSphereMachineTemplate
  group: vmware.infrastructure
  role: template
  quantities: [volumes.*.capacity.*]
  immutable:
    always: ["*"]
    defaulted: [powerOffMode]
    # Releases that store v1beta2 drop this field of v1beta1.
    mutableFields: [failureDomain]
  note: &supervisor This is the kind that the provider uses in vSphere Supervisor mode.

- kind: VSphereCluster
  group: infrastructure
  role: cluster
  harmless: [clusterModules, disableClusterModule, failureDomainSelector, thumbprint]

- kind: VSphereCluster
  group: vmware.infrastructure
  role: cluster
  note: *supervisor
  harmless: [failureDomains]
  immutable: &supervisorNetwork
    always: [network.nsxVPC]
    onceSet: [network.provider]
    exceptWhen:
    - {field: network, when: '!has(oldSelf.network)', message: if it adds the whole section}
    pointers:
      v1beta1: &networkPointers [network.nsxVPC, network.nsxVPC.createSubnetSet]
      v1beta2: *networkPointers

- kind: VSphereClusterTemplate
  group: vmware.infrastructure
  role: template
  note: *supervisor
  immutable: *supervisorNetwork

- kind: VSphereMachine
  group: vmware.infrastructure
  role: other
  note: *supervisor
  immutable:
    always: [imageName, className, storageClass, minHardwareVersion, network.interfaces, policies]

- kind: VSphereMachine
  group: infrastructure
  role: other
  defaults: {datacenter: "*"}
  quantities: *resources
  immutable:
    always: ["*"]
    except: [providerID, failureDomain, powerOffMode, guestSoftPowerOffTimeout, guestSoftPowerOffTimeoutSeconds, network.devices]
    mutableFields: [network.preferredAPIServerCidr]

- kind: VSphereVM
  group: infrastructure
  role: other
  defaults: {os: Linux}
  quantities: *resources
  immutable:
    always: ["*"]
    onceSet: [biosUUID]
    filledIn: [biosUUID]
    except: [bootstrapRef, thumbprint, powerOffMode, guestSoftPowerOffTimeout, guestSoftPowerOffTimeoutSeconds, network.devices]
    mutableFields: [network.preferredAPIServerCidr]

- kind: VSphereFailureDomain
  group: infrastructure
  role: other
  immutable:
    always: ["*"]
    # Releases that store v1beta2 drop these fields of v1beta1.
    mutableFields: [region.autoConfigure, zone.autoConfigure]
