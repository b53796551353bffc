apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: shop-cp, namespace: team}
spec:
  template:
    spec: {instanceType: m7i.large}
