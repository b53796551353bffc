apiVersion: example.com/v1beta1
kind: Site
metadata:
  name: shop
  namespace: fleet
spec:
  site: south
