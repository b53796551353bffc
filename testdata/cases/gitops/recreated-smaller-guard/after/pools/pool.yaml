apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: shop-web, namespace: prod, annotations: {argocd.argoproj.io/sync-options: "Force=true,Replace=true"}}
spec:
  clusterName: shop
  replicas: 2
  selector: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap: {dataSecretName: shop-bootstrap}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: shop-web-1, namespace: prod}
spec: {template: {spec: {instanceType: m6i.large}}}
