apiVersion: v1
kind: Secret
metadata:
  labels: {team: a}
  name: shop-user-data
  namespace: fleet
stringData:
  value: |
    [settings.kubernetes]
    max-pods = 58
