apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: c1
  namespace: default
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 10.244.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  topology:
    classRef:
      name: general
    version: v1.32.1
    controlPlane:
      replicas: 1
    workers:
      machineDeployments:
      - class: default-worker
        name: md-0
        metadata:
          labels:
            rke.cattle.io/etcd-role: 'true'
        replicas: 2
        rollout:
          strategy:
            type: OnDelete
      - class: default-worker
        name: md-1
        replicas: 2
      machinePools:
      - class: default-worker
        name: mp-0
        replicas: 2
