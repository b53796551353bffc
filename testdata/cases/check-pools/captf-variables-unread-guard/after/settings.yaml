apiVersion: v1
kind: ConfigMap
metadata:
  name: workers-settings
  namespace: shop
  labels:
    captf.io/variables: 'true'
data:
  flavor: small
---
apiVersion: v1
kind: Secret
metadata:
  name: workers-private
  namespace: shop
  labels:
    captf.io/variables: 'true'
stringData:
  quota: '100'
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: other
  namespace: shop
  labels:
    captf.io/variables: 'true'
data:
  flavor: large
