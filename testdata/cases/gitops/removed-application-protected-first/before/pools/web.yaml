apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
  name: web
  namespace: prod
spec:
  clusterName: shop
  replicas: 3
  selector:
    matchLabels:
      pool: web
  template:
    metadata:
      labels:
        pool: web
    spec:
      clusterName: shop
      version: v1.33.4
      bootstrap:
        dataSecretName: join
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: web-1
