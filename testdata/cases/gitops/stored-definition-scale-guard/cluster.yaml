apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: fleet, uid: a1, resourceVersion: "1"}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./chart
      reconcileStrategy: Revision
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values: {size: large, count: 3}
status:
  history: [{chartName: pools, chartVersion: 1.0.0}]
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: fleet
  uid: b1
  resourceVersion: "2"
  labels: {helm.toolkit.fluxcd.io/name: shop, helm.toolkit.fluxcd.io/namespace: fleet}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.1
      bootstrap:
        dataSecretName: join-large
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: shop-web}
status: {replicas: 3}
