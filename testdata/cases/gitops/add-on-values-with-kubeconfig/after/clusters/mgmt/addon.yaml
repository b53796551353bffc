apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: karpenter, namespace: edge}
spec: {interval: 1h, url: https://charts.example.com}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: scaler, namespace: edge}
spec:
  interval: 10m
  kubeConfig: {secretRef: {name: edge-kubeconfig}}
  chart:
    spec:
      chart: ./charts/addon
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  valuesFrom:
  - {kind: ConfigMap, name: scaler-values}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: scaler-values, namespace: edge}
data:
  values.yaml: |
    instanceType: m5.large
    logLevel: debug
