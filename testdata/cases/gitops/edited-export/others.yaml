apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: meadow
  namespace: hosted
  uid: a123f894-b368-513a-8457-2d2fac94ddba
  resourceVersion: '4711'
  generation: 1
  creationTimestamp: '2024-03-01T09:00:00Z'
spec:
  interval: 5m
  chart:
    spec:
      chart: hosted-cluster
      version: 1.4.0
      sourceRef:
        kind: HelmRepository
        name: platform
  values:
    instanceType: c6i.xlarge
status:
  observedGeneration: 1
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: harbour-web
  namespace: hosted
  resourceVersion: '812'
spec:
  clusterName: harbour
  replicas: 8
  release:
    image: registry.example.com/ocp-release:4.21.6-multi
  management:
    upgradeType: Replace
  platform:
    type: AWS
    aws:
      instanceType: c6i.xlarge
      subnet:
        id: subnet-0aa11bb22cc33dd44
