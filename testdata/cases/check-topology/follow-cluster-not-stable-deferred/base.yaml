apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: prod
  namespace: default
  resourceVersion: "4711"
spec:
  topology:
    classRef:
      name: class-a
    version: v1.32.1
    workers:
      machineDeployments:
      - class: workers
        name: md-0
        version: v1.31.4
      - class: workers
        name: md-1
        metadata:
          annotations:
            topology.cluster.x-k8s.io/defer-upgrade: ""
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: prod
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
spec:
  version: v1.32.1
status:
  version: v1.32.1
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: prod-md-0
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
    topology.cluster.x-k8s.io/owned: ""
    topology.cluster.x-k8s.io/deployment-name: md-0
spec:
  clusterName: prod
  template:
    spec:
      version: v1.31.4
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: prod-md-1
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
    topology.cluster.x-k8s.io/owned: ""
    topology.cluster.x-k8s.io/deployment-name: md-1
spec:
  clusterName: prod
  template:
    spec:
      version: v1.31.4
