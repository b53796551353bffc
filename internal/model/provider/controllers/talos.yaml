- name: control-plane-talos
  aliases: [talos]
  images: [cluster-api-control-plane-talos-controller]
  deployment: cacppt-system/cacppt-controller-manager
  manages: [TalosControlPlane]
  reviewed: v0.5.12
  advisories:
  - id: talos-configuration
    summary: the controller starts to compare `controlPlaneConfig`, so it rolls out earlier edits
    from: < 0.5.0
    to: [">= 0.5.0"]
    when: configs.exists(c, c.spec != self.spec.controlPlaneConfig.controlplane)
    note: the TalosConfig of a Machine differs from the control plane
    effect: unknown
    workaround: "set `rolloutStrategy.type: OnDelete` with the upgrade"
    source: https://github.com/siderolabs/cluster-api-control-plane-provider-talos/commit/1401505
