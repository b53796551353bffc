apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: fleet
spec:
  infrastructureRef:
    apiGroup: example.com
    kind: RackCluster
    name: shop
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-workers
  namespace: fleet
spec:
  clusterName: shop
  replicas: 4
  selector:
    matchLabels: {}
  template:
    spec:
      clusterName: shop
      version: v1.33.2
      bootstrap:
        dataSecretName: shop-boot
      infrastructureRef:
        apiGroup: example.com
        kind: RackMachineTemplate
        name: shop-workers
---
apiVersion: example.com/v1beta1
kind: RackCluster
metadata:
  name: shop
  namespace: fleet
spec:
  site: north
