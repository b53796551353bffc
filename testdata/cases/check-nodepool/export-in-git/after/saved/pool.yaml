apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: harbour-web
  namespace: hosted
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f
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
