apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: addons}
spec: {url: https://charts.example.com}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: cert-manager, namespace: addons}
spec:
  interval: 10m
  chart:
    spec:
      chart: cert-manager
      version: 1.16.0
      sourceRef: {kind: HelmRepository, name: charts}
