apiVersion: v1
kind: Secret
metadata: {name: credentials, namespace: shop}
stringData:
  password: second
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, namespace: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: example.com/shop:1
        envFrom: [{secretRef: {name: credentials}}]
