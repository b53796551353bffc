apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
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
  creationTimestamp: '2026-11-04T10:30:00Z'
  generation: 1
  annotations: {}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 0
  version: 4.20.8
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T10:30:00Z'}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T10:30:00Z'}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T10:30:00Z'}
  - {type: ReachedIgnitionEndpoint, status: 'False', reason: ignitionNotReached, lastTransitionTime: '2026-11-04T10:30:00Z', observedGeneration: 1}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T10:30:00Z'}
  - {type: AllNodesHealthy, status: 'False', reason: NodeProvisioning, message: '2 of 2 machines are not healthy

      Machine pears-a-0: NodeProvisioning

      Machine pears-a-1: NodeProvisioning

      ', lastTransitionTime: '2026-11-04T10:30:00Z', observedGeneration: 1}
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T10:30:00Z', observedGeneration: 1}
  - {type: UpdatingConfig, status: 'True', reason: AsExpected, message: 'Updating config in progress. Target config: 9f8e7d6c', lastTransitionTime: '2026-11-04T10:30:00Z', observedGeneration: 1}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-11-04T10:30:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T10:30:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T10:30:00Z'}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T10:30:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T10:30:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 0, availableReplicas: 0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T10:30:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-0}
status:
  phase: Provisioned
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T10:32:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T10:32:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T10:32:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeProvisioning, severity: Warning, lastTransitionTime: '2026-11-04T10:32:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-1
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T10:30:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-1}
status:
  phase: Provisioned
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T10:32:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T10:32:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T10:32:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeProvisioning, severity: Warning, lastTransitionTime: '2026-11-04T10:32:00Z'}
