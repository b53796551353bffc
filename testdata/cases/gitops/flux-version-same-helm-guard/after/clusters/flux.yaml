apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: flux-instance, namespace: flux-system}
spec:
  url: oci://registry.example.com/charts/flux-instance
  ref: {tag: 0.49.0}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: flux-instance, namespace: flux-system}
spec:
  interval: 10m
  chartRef: {kind: OCIRepository, name: flux-instance}
  values:
    instance:
      distribution: {version: "2.7.5"}
