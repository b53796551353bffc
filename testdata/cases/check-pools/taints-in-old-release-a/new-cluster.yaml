apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: edge, namespace: fleet}
spec:
  topology:
    classRef: {name: standard}
    version: v1.32.4
    workers:
      machineDeployments:
      - name: web
        class: worker
        taints: [{key: gpu, effect: NoSchedule, propagation: Always}]
