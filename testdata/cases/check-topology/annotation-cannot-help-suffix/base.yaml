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
    version: v1.33.1+k0s
    workers:
      machineDeployments:
      - class: workers
        name: md-0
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
      version: v1.33.1+k0s
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: prod-md-0-abcde
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
    topology.cluster.x-k8s.io/deployment-name: md-0
spec:
  clusterName: prod
  version: v1.33.1+k0s
status:
  nodeInfo:
    kubeletVersion: v1.33.1+k0s.0
