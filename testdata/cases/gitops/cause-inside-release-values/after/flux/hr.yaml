apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: c, namespace: flux-system}
spec:
  interval: 20m
  chart:
    spec: {chart: ./chart, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system}}
  values:
    script: |
      echo one
      echo two
      echo new
