apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, resourceVersion: "1"}
spec:
  release: {image: "registry.example.com/ocp-release:4.20.8-multi"}
  platform: {type: AWS}
status:
  controlPlaneEndpoint: {host: api.orchard.example.com, port: 6443}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  resourceVersion: "1"
  generation: 1
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfig: 1a2b3c4d
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 5e6f7a8b
    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 2862414f
spec:
  clusterName: orchard
  replicas: 2
  release: {image: "registry.example.com/ocp-release:4.20.8-multi"}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  version: 4.20.8
  conditions:
  - {type: UpdatingVersion, status: "False", observedGeneration: 1}
  - {type: UpdatingConfig, status: "True", observedGeneration: 1, message: "Updating config in progress. Target config: 82fe21fe"}
  - {type: ConfigUpdatePending, status: "False", observedGeneration: 1}
