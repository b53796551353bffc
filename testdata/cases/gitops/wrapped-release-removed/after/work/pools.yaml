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
