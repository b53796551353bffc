apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters}
spec:
  infraID: orchard-x1
  platform: {type: KubeVirt}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  pullSecret: {name: pull}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  annotations:
    example.com/contact: ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
