name: Kamaji
sources:
- {repository: clastix/cluster-api-control-plane-provider-kamaji, revision: b26279a, files: [config/crd]}
kinds:
- kind: KamajiControlPlane
  group: controlplane
  role: hostedControlPlane
  versions: [v1alpha1, v1alpha2]
  note: A lower or skipped minor is accepted here, but Kamaji refuses it on the TenantControlPlane, so expect the upgrade to stall.
  harmless: ["*"]
  immutable:
    whileSet: [dataStoreUsername, network.loadBalancerConfig.loadBalancerClass]
  refused:
  - field: network.loadBalancerConfig.loadBalancerClass
    when: has(self.network.loadBalancerConfig.loadBalancerClass) != has(oldSelf.network.loadBalancerConfig.loadBalancerClass)
    message: cannot be added or removed
