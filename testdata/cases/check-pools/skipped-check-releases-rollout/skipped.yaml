apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: mill, namespace: plant}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: mill-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: mill-x}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: mill-web
  namespace: plant
  labels: {cluster.x-k8s.io/cluster-name: mill}
  annotations: {machineset.cluster.x-k8s.io/skip-preflight-checks: All}
spec:
  clusterName: mill
  replicas: 4
  selector:
    matchLabels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
  template:
    metadata:
      labels: {cluster.x-k8s.io/cluster-name: mill, cluster.x-k8s.io/deployment-name: mill-web}
    spec:
      clusterName: mill
      version: v1.34.0
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: mill-web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill-web-a}
