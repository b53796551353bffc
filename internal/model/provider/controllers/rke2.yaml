- name: control-plane-rke2
  aliases: [rke2]
  images: [cluster-api-provider-rke2-controlplane]
  deployment: rke2-control-plane-system/rke2-control-plane-controller-manager
  manages: [RKE2ControlPlane]
  repository: rancher/cluster-api-provider-rke2
  reviewed: v0.27.4
  advisories:
  - id: rke2-machine-template
    summary: the new release compares the Machines with `machineTemplate.infrastructureRef` before its webhook has filled in that field, so the Machines can appear outdated
    from: < 0.11.0
    to: [">= 0.11.0, < 0.16.0"]
    when: self.spec.?machineTemplate.infrastructureRef.name.orValue("") == ""
    note: the RKE2ControlPlane sets `spec.infrastructureRef`, but not `spec.machineTemplate.infrastructureRef`
    effect: unknown
    fixed: [v0.16.0]
    source: https://github.com/rancher/cluster-api-provider-rke2/commit/fc3a4c1

- name: bootstrap-rke2
  aliases: [rke2]
  images: [cluster-api-provider-rke2-bootstrap]
  deployment: rke2-bootstrap-system/rke2-bootstrap-controller-manager
  manages: [RKE2*]
  repository: rancher/cluster-api-provider-rke2
  reviewed: v0.27.4
