apiVersion: hypershift.openshift.io/v1beta1
kind: HostedClusterList
items:
- apiVersion: hypershift.openshift.io/v1beta1
  kind: HostedCluster
  metadata: {name: other, namespace: clusters}
  spec:
    platform: {type: AWS}
    release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  status:
    conditions:
    - {type: Available, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  creationTimestamp: '2026-11-04T07:00:00Z'
  generation: 1
  deletionTimestamp: '2026-11-04T08:40:00Z'
  finalizers: [hypershift.openshift.io/finalizer]
  annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 2
  version: 4.20.8
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: AllNodesHealthy, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: Ready, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T07:00:00Z'}
