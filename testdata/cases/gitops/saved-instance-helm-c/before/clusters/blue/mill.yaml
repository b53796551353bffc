apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: mill, namespace: flux-system}
spec:
  interval: 10m
  chart:
    spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}
