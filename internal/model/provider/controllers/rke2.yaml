- name: control-plane-rke2
  aliases: [rke2]
  images: [cluster-api-provider-rke2-controlplane]
  deployment: rke2-control-plane-system/rke2-control-plane-controller-manager
  manages: [RKE2ControlPlane]
  reviewed: v0.25.0
  advisories:
  - id: rke2-machine-template
    summary: Machines are compared with `machineTemplate.infrastructureRef` before the webhook has filled it in
    from: < 0.11.0
    to: [">= 0.11.0, < 0.16.0"]
    when: self.spec.?machineTemplate.infrastructureRef.name.orValue("") == ""
    note: only the top-level `infrastructureRef` is set
    effect: unknown
    fixed: [v0.16.0]
    source: https://github.com/rancher/cluster-api-provider-rke2/commit/fc3a4c1

- name: bootstrap-rke2
  aliases: [rke2]
  images: [cluster-api-provider-rke2-bootstrap]
  deployment: rke2-bootstrap-system/rke2-bootstrap-controller-manager
  manages: [RKE2*]
  reviewed: v0.25.0
