apiVersion: v1
kind: ConfigMap
metadata: {name: note, namespace: default}
