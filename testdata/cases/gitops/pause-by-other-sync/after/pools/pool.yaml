apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-web, namespace: prod}
spec:
  clusterName: shop
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap: {dataSecretName: shop-bootstrap}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web-2}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: shop-web-2, namespace: prod}
spec: {template: {spec: {instanceType: m7i.large}}}
