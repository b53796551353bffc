- name: cluster-api
  aliases: [core, capi]
  images: [cluster-api-controller]
  deployment: capi-system/capi-controller-manager
  manages: [MachineDeployment, MachinePool, ClusterClass]
  reviewed: v1.14.2
  removals:
  - {apiVersion: cluster.x-k8s.io/v1beta1, in: v1.16.0, use: v1beta2}
  - {apiVersion: addons.cluster.x-k8s.io/v1beta1, kinds: [ClusterResourceSet*], in: v1.16.0, use: v1beta2}

- name: bootstrap-kubeadm
  aliases: [kubeadm, cluster-api, capi]
  images: [kubeadm-bootstrap-controller]
  deployment: capi-kubeadm-bootstrap-system/capi-kubeadm-bootstrap-controller-manager
  manages: [Kubeadm*]
  reviewed: v1.14.2
  removals:
  - {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kinds: [Kubeadm*], in: v1.16.0, use: v1beta2}

- name: control-plane-kubeadm
  aliases: [kubeadm, kubeadm-control-plane, cluster-api, capi]
  images: [kubeadm-control-plane-controller]
  deployment: capi-kubeadm-control-plane-system/capi-kubeadm-control-plane-controller-manager
  manages: [KubeadmControlPlane]
  reviewed: v1.14.2
  removals:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kinds: [Kubeadm*], in: v1.16.0, use: v1beta2}
  advisories:
  - id: kubeadm-format
    summary: the control plane gets a default `format`, which its Machines lack
    from: < 1.1.0
    to: [= 1.1.0]
    effect: replace
    fixed: [v1.1.1]
    source: https://github.com/kubernetes-sigs/cluster-api/issues/6093

  - id: kubeadm-timeout
    summary: conversion to v1beta2 turns `apiServer.timeoutForControlPlane` into a difference
    from: < 1.11.0
    to: [">= 1.11.0, < 1.11.4"]
    when: >-
      has(self.spec.?kubeadmConfigSpec.clusterConfiguration.apiServer.timeoutForControlPlane)
      || has(self.spec.?kubeadmConfigSpec.initConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds)
      || has(self.spec.?kubeadmConfigSpec.joinConfiguration.timeouts.controlPlaneComponentHealthCheckSeconds)
    note: the timeout is set
    effect: replace
    fixed: [v1.11.4]
    source: https://github.com/kubernetes-sigs/cluster-api/issues/13017

  - id: kubeadm-join
    summary: a joined Machine is taken for the first one if v1.11 failed to record `joinConfiguration.controlPlane`
    from: ">= 1.11.0, < 1.12.0"
    to: [">= 1.12.0, < 1.13.6", ">= 1.14.0, < 1.14.2"]
    when: >-
      !has(self.spec.?kubeadmConfigSpec.joinConfiguration.controlPlane)
      && configs.exists(c, has(c.spec.?joinConfiguration.discovery) && !has(c.spec.joinConfiguration.controlPlane))
    note: the KubeadmConfig of a joined Machine lacks that field
    effect: replace
    fixed: [v1.13.6, v1.14.2]
    source: https://github.com/kubernetes-sigs/cluster-api/pull/14167

  # The linked Cluster API answers this one, so it is certain for that release only.
  - id: kubeadm-comparison
    summary: &differs the newer release finds a difference between a KubeadmConfig and its control plane
    from: < 1.14.2
    to: [">= 1.14.2"]
    when: outdated
    note: &reported "`explain` reports rollout/engine-newer"
    effect: replace
    workaround: &align align the fields that `explain` lists first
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
