name: Tinkerbell
sources:
- repository: tinkerbell/cluster-api-provider-tinkerbell
  revision: "35ff4e5"
  files: [api/v1beta1]
fixedImages:
  TinkerbellMachineTemplate: [imageLookupFormat, "templateOverride#IMG_URL"]
kinds:
- kind: TinkerbellMachineTemplate
  group: infrastructure
  role: template
  immutable:
    always: ["*"]
    pointers:
      v1beta1: [bootOptions.custombootConfig.*.*.*, hardwareAffinity, hardwareAffinity.required.*.labelSelector.matchLabels,
        hardwareAffinity.required.*.labelSelector.matchLabels.*,
        hardwareAffinity.preferred.*.hardwareAffinityTerm.labelSelector.matchLabels,
        hardwareAffinity.preferred.*.hardwareAffinityTerm.labelSelector.matchLabels.*]

- kind: TinkerbellMachine
  group: infrastructure
  role: other
  immutable:
    onceSet: [hardwareName, providerID]
    filledIn: [hardwareName, providerID]

- kind: TinkerbellCluster
  group: infrastructure
  role: cluster
  harmless: [templateOverride, templateOverrideRef]
  newMachinesOnly: [imageLookupBaseRegistry, imageLookupFormat, imageLookupOSDistro, imageLookupOSVersion]
