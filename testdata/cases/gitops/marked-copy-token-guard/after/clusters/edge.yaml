apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: edge
  namespace: fleet
spec:
  interval: 10m
  chart:
    spec:
      chart: ./charts/pools
      reconcileStrategy: Revision
      sourceRef:
        kind: GitRepository
        name: flux-system
        namespace: flux-system
  valuesFrom:
  - kind: Secret
    name: cloud-credentials
