# A cluster at rest on v1.31.4, as its controllers left it. The class lists no
# versions, so an upgrade goes one minor at a time.
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: standard, namespace: clusters}
spec:
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: standard}
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: standard}
  workers:
    machineDeployments:
    - class: default-worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: standard}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: standard}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: prod, namespace: clusters}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: prod}
  topology:
    classRef: {name: standard}
    version: v1.31.4
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - {class: default-worker, name: md-0, replicas: 3}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: prod
  namespace: clusters
  labels: {cluster.x-k8s.io/cluster-name: prod, topology.cluster.x-k8s.io/owned: ""}
spec: {replicas: 3, version: v1.31.4}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3, upToDateReplicas: 3, version: v1.31.4}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: prod-md-0
  namespace: clusters
  labels:
    cluster.x-k8s.io/cluster-name: prod
    topology.cluster.x-k8s.io/owned: ""
    topology.cluster.x-k8s.io/deployment-name: md-0
spec:
  clusterName: prod
  replicas: 3
  template:
    spec: {clusterName: prod, version: v1.31.4}
status: {replicas: 3, readyReplicas: 3, availableReplicas: 3, upToDateReplicas: 3}
