apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  generation: 2
  creationTimestamp: '2026-09-20T09:45:00Z'
  annotations: {}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.19.10-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 1
  conditions:
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'True', reason: AsExpected, message: 'Updating config in progress. Target config: 1a2b3c4d', lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'True', reason: AsExpected, message: 'Updating version in progress. Target version: 4.19.10', lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: UpdatingPlatformMachineTemplate, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:49:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'False', reason: NodeProvisioning, message: '1 of 2 machines are not healthy

      Machine pears-a1: NodeProvisioning

      ', lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: AutorepairEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 2 replicas, current 1 available', lastTransitionTime: '2026-09-20T09:45:00Z', observedGeneration: 2}
