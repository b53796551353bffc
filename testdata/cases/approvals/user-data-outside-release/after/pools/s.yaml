apiVersion: v1
kind: Secret
metadata:
  name: shop-user-data
  namespace: fleet
stringData:
  value: |
    [settings.kubernetes]
    max-pods = 110
