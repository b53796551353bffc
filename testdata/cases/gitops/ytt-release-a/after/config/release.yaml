#@ load("@ytt:data", "data")
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: mill, namespace: flux-system}
spec:
  interval: 10m
  chart:
    spec: {chart: mill, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}
  values:
    kubernetesVersion: #@ data.values.version
