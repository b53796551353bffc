apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: platform, namespace: default}
spec: {url: "https://charts.example.com"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: lab, namespace: default}
spec:
  interval: 10m
  chart:
    spec:
      chart: lab
      version: 1.0.0
      sourceRef: {kind: HelmRepository, name: platform}
