- name: control-plane-k0smotron
  aliases: [k0smotron, k0sproject-k0smotron]
  # The last one is the label of the installation that runs all controllers in one Deployment.
  labels: [control-plane-k0sproject-k0smotron, k0sproject-k0smotron]
  images: [k0smotron]
  deployment: k0smotron/k0smotron-controller-manager-control-plane
  manages: [K0sControlPlane]
  repository: k0sproject/k0smotron
  reviewed: v2.3.5
  patchesMayRoll: true
  advisories:
  - id: k0smotron-comparison
    summary: the new release starts to compare each Machine's configuration with the K0sControlPlane, and may replace the Machines that differ
    from: < 1.5.3
    to: [">= 1.5.3"]
    effect: unknown
    workaround: &pause to keep the control planes from rolling all at once, pause the Clusters before you upgrade; afterwards, resume one Cluster with several control plane machines as a test before the others
    source: https://github.com/k0sproject/k0smotron/commit/3df7a999

  - id: k0smotron-defaults
    summary: the new release adds the default values of v1beta2 to the K0sControlPlane, so the existing Machines no longer match it
    from: < 2.0.0
    to: [= 2.0.0]
    effect: replace
    fixed: [v2.0.1]
    source: https://github.com/k0sproject/k0smotron/issues/1478

  - id: k0smotron-etcd-arguments
    summary: the new release compares the arguments of etcd with those that each Machine has recorded, and earlier releases recorded none
    from: < 2.3.5
    to: [">= 2.3.5"]
    when: >-
      self.spec.?k0sConfigSpec.k0s.spec.storage.etcd.extraArgs.orValue({}).exists(name, name != "name")
      && self.spec.?k0sConfigSpec.k0s.spec.storage.kine.dataSource.orValue("") == ""
      && newer(self.spec.version, "1.31.0")
    note: the K0sControlPlane sets `storage.etcd.extraArgs`, and runs k0s v1.31.1 or later
    effect: replace
    workaround: *pause
    source: https://github.com/k0sproject/k0smotron/commit/5c9158c9

  - id: k0smotron-static-settings
    summary: the new release starts to compare the settings that k0s cannot change while it runs, so earlier edits of those now replace machines
    from: < 2.3.5
    to: [">= 2.3.5"]
    when: >-
      has(self.spec.?k0sConfigSpec.k0s.spec.api) || has(self.spec.?k0sConfigSpec.k0s.spec.storage)
      || has(self.spec.?k0sConfigSpec.k0s.spec.network.controlPlaneLoadBalancing)
    note: the K0sControlPlane sets `api`, `storage` or `network.controlPlaneLoadBalancing` in `k0sConfigSpec.k0s.spec`
    effect: unknown
    workaround: *pause
    source: https://github.com/k0sproject/k0smotron/commit/7e721ff1

- name: bootstrap-k0smotron
  aliases: [k0smotron, k0sproject-k0smotron]
  labels: [bootstrap-k0sproject-k0smotron]
  manages: [K0s*]
  repository: k0sproject/k0smotron
  reviewed: v2.3.5

- name: infrastructure-k0smotron
  aliases: [k0smotron, k0sproject-k0smotron]
  labels: [infrastructure-k0sproject-k0smotron]
  manages: [RemoteMachine*]
  repository: k0sproject/k0smotron
  reviewed: v2.3.5
