apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
spec:
  clusterName: orchard
  replicas: 12
  release:
    image: registry.example.com/ocp-release:4.19.10-multi
  management:
    upgradeType: Replace
  platform:
    type: AWS
    aws:
      instanceType: m6i.xlarge
      subnet:
        id: subnet-0aaa1111
