apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: shop
  namespace: fleet
spec:
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: AWSManagedControlPlane
    name: shop-cp
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSManagedCluster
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
  name: shop-cp
  namespace: fleet
spec:
  region: eu-west-1
  version: v1.33.0
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: pool0
  namespace: fleet
spec:
  clusterName: shop
  replicas: 3
  template:
    spec:
      clusterName: shop
      version: v1.33.0
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: NodeadmConfig, name: pool0}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSManagedMachinePool
        name: pool0
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata:
  name: pool0
  namespace: fleet
spec:
  eksNodegroupName: pool0
  scaling:
    minSize: 1
    maxSize: 3
  amiType: AL2023_x86_64_STANDARD
  awsLaunchTemplate:
    instanceType: m7i.4xlarge
    ami: {eksLookupType: AmazonLinux2023}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: NodeadmConfig
metadata: {name: pool0, namespace: fleet}
spec: {}
