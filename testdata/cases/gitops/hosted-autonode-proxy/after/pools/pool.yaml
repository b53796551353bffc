apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters}
spec:
  infraID: orchard-x1
  platform: {type: AWS}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  pullSecret: {name: pull}
  configuration: {proxy: {httpsProxy: 'http://proxy.example.com'}}
  autoNode:
    provisionerConfig:
      name: Karpenter
      karpenter:
        platform: AWS
        aws: {roleARN: 'arn:aws:iam::111122223333:role/karpenter'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: pears, namespace: clusters}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
