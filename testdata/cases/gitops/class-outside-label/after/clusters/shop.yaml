apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: shop
  namespace: prod
  labels: {team: shop, helm.sh/chart: cluster-1.2.0}
  annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}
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
