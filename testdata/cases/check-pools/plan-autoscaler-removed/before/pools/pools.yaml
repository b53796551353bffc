apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: prod
  annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1", cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "8"}
spec:
  clusterName: shop
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap: {dataSecretName: b}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: shop-web-1, namespace: prod}
spec: {template: {spec: {instanceType: m6i.large}}}
