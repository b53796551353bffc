apiVersion: v1
kind: ConfigMap
metadata: {name: notes, namespace: shop}
