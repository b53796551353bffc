apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: managed}
spec:
  topology:
    classRef: {name: standard}
    version: v1.33.1
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - {class: worker, name: md-0, replicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-md-0}
spec:
  clusterName: shop
  replicas: 2
  selector: {matchLabels: {pool: md-0}}
  rollout: {strategy: {type: RollingUpdate}}
  template:
    metadata: {labels: {pool: md-0}}
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap: {dataSecretName: shop-md-0}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: shop}
spec:
  replicas: 3
  version: v1.33.1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop}
  kubeadmConfigSpec:
    files: [{path: /etc/motd, content: welcome}]
    clusterConfiguration:
      apiServer:
        extraArgs: [{name: v, value: "2"}]
        extraEnvs: [{name: REGION, valueFrom: {configMapKeyRef: {key: region}}}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: standard}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: standard}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: standard}
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: standard}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: standard}
