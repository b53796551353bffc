- name: infrastructure-aws
  aliases: [aws, capa]
  images: [cluster-api-aws-controller]
  deployment: capa-system/capa-controller-manager
  manages: [AWS*, ROSA*, EKS*]
  repository: kubernetes-sigs/cluster-api-provider-aws
  reviewed: v2.13.1
  advisories:
  - id: aws-empty-ssh-key
    summary: the new release always sees an empty `sshKeyName` as different from the launch template in AWS, so it replaces the instances again and again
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
    summary: the new release always sees an empty `maxPrice` as different from the launch template in AWS, so it replaces the instances again and again
    from: < 2.9.0
    to: [">= 2.9.0"]
    kinds: [AWSMachinePool, AWSManagedMachinePool]
    when: >-
      infrastructure.spec.?awsLaunchTemplate.spotMarketOptions.maxPrice == optional.of("")
      && !infrastructure.spec.?refreshPreferences.disable.orValue(false)
    note: "`awsLaunchTemplate.spotMarketOptions.maxPrice` is empty"
    effect: replace
    workaround: "before you upgrade, remove the empty `maxPrice` by writing `spotMarketOptions: {}`"
    source: https://github.com/kubernetes-sigs/cluster-api-provider-aws/commit/99c10477b
