apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: shop
spec:
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: TerraformCluster
    name: shop
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformCluster
metadata:
  name: shop
  namespace: shop
spec:
  source:
    image: registry.example/modules/cluster:v1
  identityRef:
    kind: Secret
    name: cloud
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '0'
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '5'
  name: workers
  namespace: shop
  labels:
    cluster.x-k8s.io/cluster-name: shop
spec:
  clusterName: shop
  replicas: 3
  template:
    spec:
      clusterName: shop
      version: v1.34.1
      bootstrap:
        dataSecretName: workers-bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: workers
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata:
  name: workers
  namespace: shop
  labels:
    cluster.x-k8s.io/cluster-name: shop
spec:
  source:
    image: registry.example/modules/pool:v1
  membershipRefreshIntervalSeconds: 3600
  variables:
    note: one
  variablesFrom:
  - configMapRef:
      name: workers-settings
  - secretRef:
      name: workers-private
