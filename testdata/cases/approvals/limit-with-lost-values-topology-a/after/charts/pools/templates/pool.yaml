apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  topology:
    classRef: {name: general}
    version: "{{ .Values.version }}"
    controlPlane: {replicas: 3}
    workers:
      machineDeployments:
      - class: worker
        name: web
        metadata:
          annotations:
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "{{ .Values.replicas }}"
