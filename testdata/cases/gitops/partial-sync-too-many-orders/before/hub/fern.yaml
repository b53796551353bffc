apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: fern, namespace: meadow}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./chart
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values: {kubernetesVersion: v1.34.1}
  valuesFrom:
  - {kind: ConfigMap, name: a}
  - {kind: ConfigMap, name: b}
  - {kind: ConfigMap, name: c}
  - {kind: ConfigMap, name: d}
  - {kind: ConfigMap, name: e}
  - {kind: ConfigMap, name: f}
  - {kind: ConfigMap, name: g}
