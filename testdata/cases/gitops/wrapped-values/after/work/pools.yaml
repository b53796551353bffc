apiVersion: kubernetes.crossplane.io/v1alpha2
kind: Object
metadata:
  name: source
spec:
  forProvider:
    manifest:
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata:
        name: fleet
        namespace: fleet
      spec:
        url: https://git.example.com/team/fleet.git
        ref:
          branch: main
---
apiVersion: kubernetes.crossplane.io/v1alpha2
kind: Object
metadata:
  name: release
spec:
  forProvider:
    manifest:
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata:
        name: pools
        namespace: fleet
      spec:
        interval: 10m
        chart:
          spec:
            chart: charts/pools
            sourceRef:
              kind: GitRepository
              name: fleet
        valuesFrom:
        - kind: ConfigMap
          name: pool-values
---
apiVersion: kubernetes.crossplane.io/v1alpha2
kind: Object
metadata:
  name: values
spec:
  forProvider:
    manifest:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: pool-values
        namespace: fleet
      data:
        values.yaml: |
          version: v1.33.2
