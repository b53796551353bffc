apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: fleet
spec:
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSManagedCluster
    name: shop
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: AWSManagedControlPlane
    name: shop
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata:
  name: shop
  namespace: fleet
spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata:
  name: shop
  namespace: fleet
spec:
  region: eu-west-1
  version: v1.33.4
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: shop-workers
  namespace: fleet
spec:
  clusterName: shop
  replicas: 3
  template:
    spec:
      clusterName: shop
      bootstrap:
        dataSecretName: shop-user-data
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSManagedMachinePool
        name: shop-workers
      version: v1.33.4
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata:
  name: shop-workers
  namespace: fleet
spec:
  awsLaunchTemplate:
    instanceType: {{ .Values.t }}
    ami:
      id: ami-0123456789abcdef0
  amiType: CUSTOM
