- name: cluster-api
  aliases: [core, capi]
  images: [cluster-api-controller]
  deployment: capi-system/capi-controller-manager
  manages: [MachineDeployment, MachinePool, ClusterClass]
  repository: kubernetes-sigs/cluster-api
  reviewed: v1.15.1
  additions:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kinds: [Cluster*, Machine*], in: v1.11.0}
  removals:
  - {apiVersion: cluster.x-k8s.io/v1beta1, in: v1.16.0, use: v1beta2}
  - {apiVersion: addons.cluster.x-k8s.io/v1beta1, kinds: [ClusterResourceSet*], in: v1.16.0, use: v1beta2}
  advisories:
  - id: class-metadata-patch
    summary: the new release applies a ClusterClass patch of `/spec/template/metadata` that the old release discarded, and so rotates the patched template
    from: < 1.14.0
    to: [">= 1.14.0"]
    when: metadataPatch
    note: an inline patch of the ClusterClass writes to that path in a machine or bootstrap template of the pool
    effect: unknown
    workaround: remove that patch from the ClusterClass before you upgrade
    source: https://github.com/kubernetes-sigs/cluster-api/pull/13924

- name: bootstrap-kubeadm
  aliases: [kubeadm, cluster-api, capi]
  images: [kubeadm-bootstrap-controller]
  deployment: capi-kubeadm-bootstrap-system/capi-kubeadm-bootstrap-controller-manager
  manages: [Kubeadm*]
  repository: kubernetes-sigs/cluster-api
  reviewed: v1.15.1
  additions:
  - {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kinds: [Kubeadm*], in: v1.11.0}
  removals:
  - {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kinds: [Kubeadm*], in: v1.16.0, use: v1beta2}

- name: control-plane-kubeadm
  aliases: [kubeadm, kubeadm-control-plane, cluster-api, capi]
  images: [kubeadm-control-plane-controller]
  deployment: capi-kubeadm-control-plane-system/capi-kubeadm-control-plane-controller-manager
  manages: [KubeadmControlPlane]
  repository: kubernetes-sigs/cluster-api
  reviewed: v1.15.1
  additions:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kinds: [Kubeadm*], in: v1.11.0}
  removals:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kinds: [Kubeadm*], in: v1.16.0, use: v1beta2}
  advisories:
  - id: kubeadm-format
    summary: the new release adds a default `format` to the KubeadmControlPlane, so the existing Machines no longer match it
    from: < 1.1.0
    to: [= 1.1.0]
    effect: replace
    fixed: [v1.1.1]
    source: https://github.com/kubernetes-sigs/cluster-api/issues/6093

  - id: kubeadm-timeout
    summary: after the new release converts `apiServer.timeoutForControlPlane` to v1beta2, the existing Machines no longer match the KubeadmControlPlane
    from: < 1.11.0
    to: [">= 1.11.0, < 1.11.4"]
    when: >-
      has(self.spec.?kubeadmConfigSpec.clusterConfiguration.apiServer.timeoutForControlPlane)
      || has(self.spec.?kubeadmConfigSpec.initConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds)
      || has(self.spec.?kubeadmConfigSpec.joinConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds)
    note: the KubeadmControlPlane sets `timeoutForControlPlane`, or its v1beta2 equivalent `controlPlaneComponentHealthCheckSeconds`
    effect: replace
    fixed: [v1.11.4]
    source: https://github.com/kubernetes-sigs/cluster-api/issues/13017

  - id: kubeadm-join
    summary: if Cluster API v1.11 did not record `joinConfiguration.controlPlane` for a Machine, the new release mistakes that Machine for the first one of the control plane, and considers it outdated
    from: ">= 1.11.0, < 1.12.0"
    to: [">= 1.12.0, < 1.13.6", ">= 1.14.0, < 1.14.2"]
    when: >-
      !has(self.spec.?kubeadmConfigSpec.joinConfiguration.controlPlane)
      && configs.exists(c, has(c.spec.?joinConfiguration.discovery) && !has(c.spec.joinConfiguration.controlPlane))
    note: a Machine that joined the control plane has no `joinConfiguration.controlPlane` in its KubeadmConfig
    effect: replace
    fixed: [v1.13.6, v1.14.2]
    source: https://github.com/kubernetes-sigs/cluster-api/pull/14167

  # The linked Cluster API answers this one, so it is certain for that release only.
  - id: kubeadm-comparison
    summary: &differs the new release compares each Machine's KubeadmConfig with the KubeadmControlPlane in a different way, and finds a difference that the old release ignored
    from: < 1.14.2
    to: [">= 1.14.2"]
    when: outdated
    note: &reported "`explain` reports rollout/engine-newer"
    effect: replace
    workaround: &align before you upgrade, run `explain` for the control plane, and make the fields that it lists equal in the KubeadmControlPlane and the KubeadmConfigs
    source: &compares https://github.com/kubernetes-sigs/cluster-api/commit/82d1066373

  - id: kubeadm-comparison-early
    summary: *differs
    from: < 1.12.0
    to: [">= 1.12.0, < 1.14.2"]
    when: outdated
    note: *reported
    effect: unknown
    workaround: *align
    source: *compares
