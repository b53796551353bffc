apiVersion: platform.example.com/v1
kind: WorkerGroup
metadata: {name: web, namespace: fleet}
spec: {size: small}
