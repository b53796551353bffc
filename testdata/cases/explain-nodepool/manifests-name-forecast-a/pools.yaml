apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
spec:
  arch: amd64
  clusterName: shop
  management:
    autoRepair: false
    replace:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      strategy: RollingUpdate
    upgradeType: Replace
  platform:
    aws:
      instanceProfile: worker
      instanceType: m6i.large
      subnet:
        id: subnet-0123456789abcdef0
    type: AWS
  release:
    image: registry.example/ocp-release:4.22.3-x86_64
  replicas: 1
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: infra
  namespace: clusters
spec:
  arch: amd64
  clusterName: shop
  management:
    autoRepair: false
    replace:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      strategy: RollingUpdate
    upgradeType: Replace
  platform:
    aws:
      instanceProfile: worker
      instanceType: m6i.large
      subnet:
        id: subnet-0123456789abcdef0
    type: AWS
  release:
    image: registry.example/ocp-release:4.22.3-x86_64
  replicas: 1
