apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  platform: {type: KubeVirt}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
status:
  conditions:
  - {type: Available, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  annotations: {hypershift.openshift.io/nodePoolCurrentConfig: 0f0e0d0c, hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: InPlace}
  platform: {type: KubeVirt}
status:
  replicas: 2
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: Ready, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'False', reason: InplaceUpgradeFailed, message: 'Node pears-0 in nodepool degraded: unexpected on-disk state validating against rendered-worker: content mismatch for
      file "/etc/nmstate/nmstate.conf"', lastTransitionTime: '2026-11-04T10:30:00Z', observedGeneration: 2}
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  version: 4.20.6
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears, hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d, hypershift.openshift.io/nodePoolTargetConfigVersion: 5e6f7a8b, hypershift.openshift.io/nodePoolUpgradeInProgressFalse: 'Node
      pears-0 in nodepool degraded: unexpected on-disk state validating against rendered-worker: content mismatch for file "/etc/nmstate/nmstate.conf"'}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: KubevirtMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 2
  availableReplicas: 2
  unavailableReplicas: 0
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-0
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: KubevirtMachine, name: pears-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  nodeRef: {kind: Node, name: pears-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-1
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: KubevirtMachine, name: pears-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  nodeRef: {kind: Node, name: pears-1}
