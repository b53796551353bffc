apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: orders
  namespace: prod
spec:
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: orders-cp
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSCluster
    name: orders
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: orders
  namespace: prod
spec: {region: eu-west-1}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: orders-cp
  namespace: prod
spec:
  replicas: 2
  version: v1.33.2
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: orders-cp
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  name: orders-cp
  namespace: prod
spec:
  template:
    spec: {instanceType: m6i.large}
