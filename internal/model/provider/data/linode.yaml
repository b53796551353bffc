name: Linode
sources:
- repository: linode/cluster-api-provider-linode
  revision: 945f9677
  files: [config/crd, internal/webhook/v1alpha2, internal/controller/linodemachinetemplate_controller.go]
since: v1alpha2
fixedImages:
  LinodeMachineTemplate: [image]
kinds:
- kind: LinodeMachineTemplate
  group: infrastructure
  role: template
  note: >-
    The provider accepts edits of the fields that are not listed below. Its controller copies `tags`, `firewallID` and
    `placementGroupID` to existing machines.
  defaults: {interfaceGeneration: legacy_config}
  immutable: &machine
    whileSet: [backupID, backupsEnabled, diskEncryption, firewallRef, group, image, interfaces, ipv6Options, linodeInterfaces,
      networkHelper, placementGroupRef, privateIP, region, rootPass, type, vpcID, vpcRef]
    except: [interfaces.*.ipRanges, linodeInterfaces.*.*.*.addresses, linodeInterfaces.*.*.*.ranges, linodeInterfaces.*.*.*.slaac]
    # The rules are in the CRD, where every field that is written counts, even if it is empty.
    pointers: &everyField
      v1alpha2: ["*", "*.*", "*.*.*", "*.*.*.*", "*.*.*.*.*", "*.*.*.*.*.*", "*.*.*.*.*.*.*"]
  # These lists are sets, so their order may change.
  refused: &sets
  - field: authorizedKeys
    when: '!sets.equivalent(self.authorizedKeys, oldSelf.authorizedKeys)'
    message: field is immutable
  - field: authorizedUsers
    when: '!sets.equivalent(self.authorizedUsers, oldSelf.authorizedUsers)'
    message: field is immutable
  - field: interfaces
    when: >-
      !oldSelf.interfaces.all(a, self.interfaces.exists(b,
      has(a.ipRanges) == has(b.ipRanges) && sets.equivalent(a.?ipRanges.orValue([]), b.?ipRanges.orValue([]))))
    message: cannot change the IP ranges of an interface
  - field: linodeInterfaces
    when: >-
      cel.bind(sides, [oldSelf, self].map(spec, spec.linodeInterfaces.map(i, [i.?public.ipv4.addresses, i.?public.ipv6.ranges,
      i.?vpc.ipv4.addresses, i.?vpc.ipv4.ranges, i.?vpc.ipv6.ranges, i.?vpc.ipv6.slaac])),
      !sides[0].all(a, sides[1].exists(b, [0, 1, 2, 3, 4, 5].all(n,
      a[n].hasValue() == b[n].hasValue() && sets.equivalent(a[n].orValue([]), b[n].orValue([]))))))
    message: cannot change the addresses or IP ranges of an interface
  sensitive: [rootPass]

- kind: LinodeMachine
  group: infrastructure
  role: other
  immutable: *machine
  refused: *sets

- kind: LinodeCluster
  group: infrastructure
  role: cluster
  harmless: [network, objectStore]
  defaults: &defaults
    network?.enableVPCBackends: false
  immutable: &immutable
    whileSet: [network.enableVPCBackends, network.useVlan, nodeBalancerFirewallRef, vpcID, vpcRef]
    pointers: *everyField

- kind: LinodeClusterTemplate
  group: infrastructure
  role: template
  defaults: *defaults
  immutable: *immutable

- kind: LinodeVPC
  group: infrastructure
  role: other
  defaults: {vpcType: regular}
  immutable: {whileSet: [region, vpcType], pointers: *everyField}

- {kind: LinodeObjectStorageBucket, group: infrastructure, role: other, immutable: {whileSet: [region], pointers: *everyField}}

- kind: LinodePlacementGroup
  group: infrastructure
  role: other
  defaults: {placementGroupPolicy: strict, placementGroupType: "anti_affinity:local"}
  immutable:
    whileSet: [placementGroupPolicy, placementGroupType, region]
    pointers: *everyField

- kind: LinodeObjectStorageKey
  group: infrastructure
  role: other
  defaults: {generatedSecret.type: Opaque}
  immutable:
    always: [generatedSecret]
    computed:
    - {field: generatedSecret.name, value: object.metadata.name + "-obj-key"}
    - {field: generatedSecret.namespace, value: object.metadata.namespace}
    pointers: {v1alpha2: [generatedSecret.format.*]}
