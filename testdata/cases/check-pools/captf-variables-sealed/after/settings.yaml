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
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: workers-private, namespace: shop}
spec:
  encryptedData: {quota: AgBBBB}
  template: {metadata: {labels: {captf.io/variables: 'true'}}}
