apiVersion: infrastructure.example.com/v1beta1
kind: RackMachineTemplate
metadata:
  name: shop-workers
  namespace: fleet
spec:
  template:
    spec: {size: small}
