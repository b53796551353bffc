apiVersion: config.kubernetes.io/v1
kind: ResourceList
functionConfig: {"apiVersion": "rollout-pin.dev/v1alpha1", "kind": "RolloutPin", "spec": {"base": {"files": ["base.yaml"]}, "noRollout": true, "requireComplete": true, "checks": ["machinepool"]}}
items:
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  metadata:
    name: elm
    namespace: fleet
  spec:
    controlPlaneRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      name: elm
- apiVersion: controlplane.cluster.x-k8s.io/v1beta1
  kind: KubeadmControlPlane
  metadata:
    name: elm
    namespace: fleet
  spec:
    kubeadmConfigSpec: {}
    machineTemplate:
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: DockerMachineTemplate
        name: elm
    replicas: 3
    version: v1.21.1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: DockerMachineTemplate
  metadata:
    name: elm
    namespace: fleet
  spec:
    template:
      spec: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfigTemplate
  metadata:
    name: elm
    namespace: fleet
  spec:
    template:
      spec: {}
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineDeployment
  metadata:
    name: elm-a
    namespace: fleet
  spec:
    clusterName: elm
    replicas: 3
    selector: {}
    template:
      spec:
        bootstrap:
          configRef:
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
            kind: KubeadmConfigTemplate
            name: elm
        clusterName: elm
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: DockerMachineTemplate
          name: elm
        version: v1.21.2
-
  # Written by kubectl rollout-pin approve.
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: approval-fleet-elm-a-87672c09
    namespace: "fleet"
    labels:
      rollout-pin.dev/approval: v1
  data:
    approvals: |
      - subject: MachineDeployment/fleet/elm-a
        reason: ok
        generation: 1
        digest: 4ee05da6b3515909be728d1ea864ee5a
        sources:
          - object: only what was reported
            digest: a9128b414441ab04b9968fdb86dcdd46
