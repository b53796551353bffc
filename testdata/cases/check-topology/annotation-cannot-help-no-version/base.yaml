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
    version: v1.32.0
    workers:
      machineDeployments:
      - class: workers
        name: md-0
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: prod
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: prod
spec: {}
status:
  version: v1.31.4
