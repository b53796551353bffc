apiVersion: work.open-cluster-management.io/v1
kind: ManifestWork
metadata:
  name: pools
  namespace: hosting-1
spec:
  workload:
    manifests:
    - apiVersion: source.toolkit.fluxcd.io/v1
      kind: GitRepository
      metadata:
        name: fleet
        namespace: fleet
      spec:
        url: https://git.example.com/team/fleet.git
        ref:
          branch: main
    - apiVersion: helm.toolkit.fluxcd.io/v2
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
        values:
          version: v1.33.2
          replicas: 3
