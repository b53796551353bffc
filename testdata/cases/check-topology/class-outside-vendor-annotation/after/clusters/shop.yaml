apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: shop
  namespace: prod
  labels: {team: shop}
  annotations: {run.tanzu.vmware.com/resolve-os-image: os-name=ubuntu}
spec:
  topology:
    class: vendor-standard
    version: v1.33.4
    controlPlane:
      replicas: 3
    workers:
      machineDeployments:
      - class: worker
        name: web
        replicas: 2
    variables:
    - name: machineSize
      value: medium
