apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: web, namespace: fleet}
spec:
  chart:
    spec: {chart: pools, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}
  valuesFrom: [{kind: ConfigMap, name: shop-values}]
  values: {version: v1.34.0, replicas: 30}
