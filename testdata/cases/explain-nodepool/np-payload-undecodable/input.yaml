apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  generation: 2
  creationTimestamp: '2026-09-20T09:00:00Z'
  annotations: {}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.19.10-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 0
  conditions:
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'True', reason: AsExpected, message: 'Updating config in progress. Target config: 1a2b3c4d', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'True', reason: AsExpected, message: 'Updating version in progress. Target version: 4.19.10', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: UpdatingPlatformMachineTemplate, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'False', reason: InvalidConfig, message: 'Failed to generate payload: error parsing manifests: unable to decode MachineConfig', lastTransitionTime: '2026-09-20T09:01:00Z',
    observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'False', reason: ignitionNotReached, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'False', reason: WaitingForNodeRef, message: '2 of 2 machines are not healthy

      Machine pears-a0: WaitingForNodeRef

      Machine pears-a1: WaitingForNodeRef

      ', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: AutorepairEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
