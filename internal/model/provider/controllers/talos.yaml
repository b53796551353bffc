- name: control-plane-talos
  aliases: [talos]
  images: [cluster-api-control-plane-talos-controller]
  deployment: cacppt-system/cacppt-controller-manager
  manages: [TalosControlPlane]
  repository: siderolabs/cluster-api-control-plane-provider-talos
  reviewed: v0.6.0
  advisories:
  - id: talos-configuration
    summary: the new release starts to compare each Machine with `controlPlaneConfig`, so earlier edits of that field now replace machines
    from: < 0.5.0
    to: [">= 0.5.0"]
    when: configs.exists(c, c.spec != self.spec.controlPlaneConfig.controlplane)
    note: the TalosConfig of a Machine differs from the `controlPlaneConfig` of the TalosControlPlane
    effect: unknown
    workaround: "set `rolloutStrategy.type: OnDelete` in the TalosControlPlane when you upgrade the provider, so that a machine is replaced only when you delete it"
    source: https://github.com/siderolabs/cluster-api-control-plane-provider-talos/commit/1401505

- name: bootstrap-talos
  aliases: [talos]
  manages: [Talos*]
  repository: siderolabs/cluster-api-bootstrap-provider-talos
  reviewed: v0.7.0
