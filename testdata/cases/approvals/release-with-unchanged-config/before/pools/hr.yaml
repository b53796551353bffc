apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: private, namespace: fleet}
spec:
  interval: 1h
  url: https://charts.example.com
  secretRef: {name: login}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: fleet}
spec:
  interval: 10m
  chart:
    spec:
      chart: shop
      version: 1.0.0
      sourceRef: {kind: HelmRepository, name: private}
  values: {t: m5, u: 58}
