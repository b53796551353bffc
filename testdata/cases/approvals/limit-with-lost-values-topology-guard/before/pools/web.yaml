apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: fleet}
spec:
  chart:
    spec: {chart: ./charts/pools, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}
  valuesFrom: [{kind: ConfigMap, name: shop-values}]
  values: {version: v1.33.2, replicas: 5}
