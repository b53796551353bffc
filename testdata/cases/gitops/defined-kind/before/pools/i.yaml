---
apiVersion: kro.run/v1alpha1
kind: Farm
metadata: {name: i, namespace: f}
spec: {version: v1.32.1}
