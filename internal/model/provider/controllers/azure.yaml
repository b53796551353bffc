- name: infrastructure-azure
  aliases: [azure, capz]
  images: [cluster-api-azure-controller]
  deployment: capz-system/capz-controller-manager
  manages: [AzureASO*, AzureCluster*, AzureMachine*, AzureManaged*] # AzureStackHCI* has another provider
  repository: kubernetes-sigs/cluster-api-provider-azure
  reviewed: v1.29.0
  advisories:
  - id: azure-default-image
    summary: the new release takes the default machine image from a community gallery instead of the Azure Marketplace
    from: < 1.18.0
    to: [">= 1.18.0"]
    kinds: [AzureMachinePool]
    when: >-
      !has(infrastructure.spec.?template.image)
      && !self.spec.template.spec.version.matches(r"^v?1\.(27\.1[4-6]|28\.([1-9]|1[0-2])|29\.[1-7]|30\.[0-3])$")
    note: the pool names no image, and its Kubernetes version is not among the few for which the provider still uses a Marketplace image
    effect: unknown
    workaround: before you upgrade, set `template.image` of the AzureMachinePool to the image that its status shows
    source: https://github.com/kubernetes-sigs/cluster-api-provider-azure/issues/5229

  - id: azure-windows-image
    summary: the new release changes the default image from Windows Server 2019 to Windows Server 2022
    from: ">= 1.18.0, < 1.25.0"
    to: [">= 1.25.0"]
    kinds: [AzureMachinePool]
    when: >-
      !has(infrastructure.spec.?template.image) && infrastructure.spec.?template.osDisk.osType == optional.of("Windows")
      && !has(infrastructure.?metadata.annotations.windowsServerVersion)
      && newer(self.spec.template.spec.version, "1.30.3")
    note: the pool runs Windows and a Kubernetes version above v1.30.3, names no image, and has no `windowsServerVersion` annotation
    effect: replace
    workaround: "before you upgrade, annotate the AzureMachinePool with `windowsServerVersion: windows-2019`"
    source: https://github.com/kubernetes-sigs/cluster-api-provider-azure/commit/ca71a3654
