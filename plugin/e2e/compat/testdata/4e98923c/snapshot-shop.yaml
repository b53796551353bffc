apiVersion: v1
items:
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfigTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: shop-md-0
    namespace: default
  spec:
    template:
      spec:
        postKubeadmCommands:
        - rollout-pin.dev/left-out:6c95
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: shop
    namespace: default
  spec:
    controlPlaneRef:
      apiGroup: controlplane.cluster.x-k8s.io
      kind: KubeadmControlPlane
      name: shop-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: DockerCluster
      name: shop
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: shop-md-0
    namespace: default
  spec:
    clusterName: shop
    replicas: 4
    selector:
      matchLabels:
        pool: md-0
    template:
      metadata:
        labels:
          pool: md-0
      spec:
        bootstrap:
          configRef:
            apiGroup: bootstrap.cluster.x-k8s.io
            kind: KubeadmConfigTemplate
            name: shop-md-0
        clusterName: shop
        failureDomain: a
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DockerMachineTemplate
          name: shop-md-1
        version: v1.32.1
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: KubeadmControlPlane
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: shop-cp
    namespace: default
  spec:
    kubeadmConfigSpec:
      clusterConfiguration:
        apiServer:
          extraArgs:
          - name: audit-log-maxage
            value: "30"
        dns:
          imageTag: v1.11.3
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: eviction-hard
            value: nodefs.available<5%
      preKubeadmCommands:
      - rollout-pin.dev/left-out:b6bc
    machineTemplate:
      metadata:
        labels:
          team: a
      spec:
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: DockerMachineTemplate
          name: shop-cp-1
    replicas: 3
    version: v1.32.1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: DockerMachineTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: shop-md-1
    namespace: default
  spec:
    template:
      spec:
        customImage: node:1
kind: List
metadata:
  annotations:
    rollout-pin.dev/source-revision: abc123
