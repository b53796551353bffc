apiVersion: v1
kind: ConfigMap
metadata: {name: shop-settings, namespace: fleet}
data:
  values.yaml: |
    kubernetesVersion: v1.33.1
    count: 4
