apiVersion: secrets.hashicorp.com/v1beta1
kind: VaultStaticSecret
metadata:
  name: mirror
  namespace: fleet
spec:
  destination:
    name: mirror
    create: true
