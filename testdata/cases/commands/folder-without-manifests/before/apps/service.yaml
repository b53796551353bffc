apiVersion: v1
kind: Service
metadata: {name: api, namespace: prod}
