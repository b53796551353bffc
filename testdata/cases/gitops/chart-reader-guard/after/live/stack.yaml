apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: platform, namespace: flux-system}
spec: {interval: 1h, url: https://charts.example.com}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: stack, namespace: flux-system}
spec:
  interval: 10m
  chart:
    spec: {chart: stack, version: 1.0.0, sourceRef: {kind: HelmRepository, name: platform}}
