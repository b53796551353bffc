- name: infrastructure-aws
  aliases: [aws, capa]
  images: [cluster-api-aws-controller]
  deployment: capa-system/capa-controller-manager
  manages: [AWS*, ROSA*, EKS*]
  reviewed: v2.11.1
  advisories:
  - id: aws-empty-ssh-key
    summary: an empty `sshKeyName` never matches the launch template, so instances are refreshed without end
    from: < 2.9.0
    to: [">= 2.9.0, < 2.11.0"]
    kinds: [AWSMachinePool, AWSManagedMachinePool]
    when: >-
      infrastructure.spec.?awsLaunchTemplate.sshKeyName == optional.of("")
      && !infrastructure.spec.?refreshPreferences.disable.orValue(false)
    note: "`awsLaunchTemplate.sshKeyName` is empty"
    effect: replace
    fixed: [v2.11.0]
    source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/commit/da5cfa4fc

  - id: aws-empty-spot-price
    summary: an empty `maxPrice` never matches the launch template, so instances are refreshed without end
    from: < 2.9.0
    to: [">= 2.9.0"]
    kinds: [AWSMachinePool, AWSManagedMachinePool]
    when: >-
      infrastructure.spec.?awsLaunchTemplate.spotMarketOptions.maxPrice == optional.of("")
      && !infrastructure.spec.?refreshPreferences.disable.orValue(false)
    note: "`awsLaunchTemplate.spotMarketOptions.maxPrice` is empty"
    effect: replace
    workaround: "write `spotMarketOptions: {}` first"
    source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/commit/99c10477b
