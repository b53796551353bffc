apiVersion: work.open-cluster-management.io/v1
kind: ManifestWork
metadata: {name: holder, namespace: shop}
spec:
  workload:
    manifests:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: motd, namespace: shop}}
