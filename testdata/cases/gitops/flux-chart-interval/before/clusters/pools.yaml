apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata:
  name: pools
  namespace: fleet
spec:
  interval: 10m
  type: oci
  url: oci://registry.example.com/charts
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: pools
  namespace: fleet
spec:
  interval: 10m
  chart:
    spec:
      chart: pools
      version: 1.0.0
      valuesFiles: [values.yaml]
      sourceRef:
        kind: HelmRepository
        name: pools
