apiVersion: work.open-cluster-management.io/v1
kind: ManifestWork
metadata:
  name: dns
  namespace: hosting-1
spec:
  workload:
    manifests:
    - apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata:
        name: charts
        namespace: fleet
      spec:
        url: https://charts.example.com
    - apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata:
        name: dns
        namespace: fleet
      spec:
        interval: 10m
        chart:
          spec:
            chart: dns
            version: 1.0.0
            sourceRef:
              kind: HelmRepository
              name: charts
        values:
          clusterName: shop
    - apiVersion: v1
      kind: ConfigMap
      metadata:
        name: pool-values
        namespace: fleet
      data:
        values.yaml: |
          version: v1.33.1
