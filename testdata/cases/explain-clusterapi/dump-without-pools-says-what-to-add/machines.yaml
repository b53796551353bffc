apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: shop-web-7d9fk-q5nwz
  namespace: apps
  resourceVersion: "41"
  labels: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/deployment-name: shop-web}
spec: {clusterName: shop, bootstrap: {dataSecretName: join}}
status: {phase: Provisioned, bootstrapReady: true, infrastructureReady: true}
