apiVersion: kro.run/v1alpha1
kind: ResourceGraphDefinition
metadata:
  name: workload-cluster
spec:
  schema:
    apiVersion: v1alpha1
    kind: WorkloadCluster
    spec:
      size: string
  resources:
  - id: release
    template:
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata:
        name: edge
        namespace: fleet
      spec:
        interval: 10m
        chart:
          spec:
            chart: ./charts/large-pools
            reconcileStrategy: Revision
            sourceRef:
              kind: GitRepository
              name: flux-system
              namespace: flux-system
        values:
          size: ${schema.spec.size}
