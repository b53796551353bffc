name: CloudStack
sources:
- repository: kubernetes-sigs/cluster-api-provider-cloudstack
  revision: "4ad583a"
  files: [api/v1beta3]
since: v1beta3
fixedImages:
  CloudStackMachineTemplate: [template]
kinds:
- kind: CloudStackMachineTemplate
  group: infrastructure
  role: template
  note: The provider accepts edits of the fields that are not listed below.
  immutable:
    always: [affinity, affinityGroupIDs, details, diskOffering.id, diskOffering.name, offering, sshKey, template]
    pointers: &pointers {v1beta3: [details.*]}

- kind: CloudStackMachine
  group: infrastructure
  role: other
  immutable:
    always: [affinity, affinityGroupIDs, details, diskOffering, offering, sshKey, template]
    except: [diskOffering.customSizeInGB]
    pointers: *pointers

- kind: CloudStackCluster
  group: infrastructure
  role: cluster
  immutable:
    onceSet: [controlPlaneEndpoint.host]
    filledIn: [controlPlaneEndpoint.host]
    pointers: {v1beta3: []}
  refused:
  - field: controlPlaneEndpoint.port
    when: oldSelf.controlPlaneEndpoint.host != "" && self.controlPlaneEndpoint.port != oldSelf.controlPlaneEndpoint.port
    message: cannot change once the endpoint has a host
  - field: failureDomains
    when: size(oldSelf.failureDomains) > 0 && !oldSelf.failureDomains.exists(old, self.failureDomains.exists(kept, kept.name == old.name))
    message: must keep at least one of the existing failure domains
  - field: failureDomains
    when: >-
      oldSelf.failureDomains.exists(old, self.failureDomains.exists(kept, kept.name == old.name && cel.bind(sides,
      [old, kept].map(d, [d.?account, d.?domain, d.?acsEndpoint.?name, d.?acsEndpoint[?"namespace"], d.zone.?id, d.zone.?name,
      d.zone.network.?id, d.zone.network.?name, d.zone.network.?type].map(field, field.orValue(""))), sides[0] != sides[1])))
    message: cannot change the account, domain, endpoint, zone or network of an existing failure domain
  mayBeRefused:
  - field: controlPlaneEndpoint
    when: >-
      !stored && oldSelf.controlPlaneEndpoint.host == "" && self.controlPlaneEndpoint != oldSelf.controlPlaneEndpoint
    message: the endpoint cannot change once it has a host, and the provider's controller may have stored one
