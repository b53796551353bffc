apiVersion: v1
kind: ConfigMap
metadata: {name: shop-settings, namespace: fleet}
data:
  values.yaml: |
    kubernetesVersion: v1.34.1
    count: 3
