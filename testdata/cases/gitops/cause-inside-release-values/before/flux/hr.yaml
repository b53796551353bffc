apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: c, namespace: flux-system}
spec:
  interval: 10m
  chart:
    spec: {chart: ./chart, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system}}
  values:
    script: |
      echo one
      echo two
      echo three
