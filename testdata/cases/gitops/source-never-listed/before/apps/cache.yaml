apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: cache, namespace: shop}
spec:
  chart:
    spec:
      chart: cluster-pools
      version: 21.0.2
      sourceRef: {kind: HelmRepository, name: databases, namespace: flux-system}
  values:
    architecture: standalone
