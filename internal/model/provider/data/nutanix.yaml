name: Nutanix
sources:
- repository: nutanix-cloud-native/cluster-api-provider-nutanix
  revision: 946f0db3
  files: [config/crd]
imageNames:
  NutanixMachineTemplate: [image.name]
fixedImages:
  NutanixMachineTemplate: [image]
kinds:
- kind: NutanixMachineTemplate
  group: infrastructure
  role: template
  note: The provider accepts edits of this kind.

- kind: NutanixCluster
  group: infrastructure
  role: cluster
  harmless: [controlPlaneFailureDomains, failureDomains, prismCentral.additionalTrustBundle, prismCentral.credentialRef,
    prismCentral.insecure, prismCentral.port]

- {kind: NutanixFailureDomain, group: infrastructure, role: other, immutable: {always: [prismElementCluster, subnets]}}
- {kind: NutanixMetro, group: infrastructure, role: other, formats: {failureDomains: unordered}, immutable: {always: [failureDomains]}}
- {kind: NutanixMetroSite, group: infrastructure, role: other, immutable: {always: [metroRef, preferredFailureDomain]}}
- {kind: NutanixVirtualHADomain, group: infrastructure, role: other, immutable: {always: [metroRef]}}
