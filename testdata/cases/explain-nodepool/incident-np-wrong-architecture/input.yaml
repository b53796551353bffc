apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  platform: {type: AWS}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
status:
  conditions:
  - {type: Available, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: pears, namespace: clusters, creationTimestamp: '2026-11-04T11:10:00Z', generation: 2}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 0
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'False', reason: ignitionNotReached, lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'False', reason: InstanceProvisionFailed, message: '2 of 2 machines are not ready

      Machine pears-a-0: InstanceProvisionFailed

      Machine pears-a-1: InstanceProvisionFailed

      ', lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'False', reason: WaitingForNodeRef, message: '2 of 2 machines are not healthy

      Machine pears-a-0: WaitingForNodeRef

      Machine pears-a-1: WaitingForNodeRef

      ', lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'True', reason: AsExpected, message: 'Updating config in progress. Target config: 9f8e7d6c', lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'True', reason: AsExpected, message: 'Updating version in progress. Target version: 4.20.8', lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-11-04T11:10:00Z', observedGeneration: 2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T11:10:00Z'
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
  unavailableReplicas: 2
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T11:10:00Z'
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
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-0}
status:
  phase: Provisioning
  conditions:
  - {type: Ready, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 1 of 2 completed, lastTransitionTime: '2026-11-04T11:11:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T11:13:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed, lastTransitionTime: '2026-11-04T11:11:00Z'}
  - {type: NodeHealthy, status: 'False', reason: WaitingForNodeRef, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-1
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-1}
status:
  phase: Provisioning
  conditions:
  - {type: Ready, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 1 of 2 completed, lastTransitionTime: '2026-11-04T11:11:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T11:13:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed, lastTransitionTime: '2026-11-04T11:11:00Z'}
  - {type: NodeHealthy, status: 'False', reason: WaitingForNodeRef, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSMachine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  ready: false
  conditions:
  - {type: Ready, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed, lastTransitionTime: '2026-11-04T11:11:00Z'}
  - {type: InstanceReady, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 'failed to create AWSMachine instance: failed to run instance: InvalidParameterValue: The architecture
      ''arm64'' of the specified instance type does not match the architecture ''x86_64'' of the specified AMI.', lastTransitionTime: '2026-11-04T11:11:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSMachine
metadata:
  name: pears-a-1
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-1, controller: true}
spec: {}
status:
  ready: false
  conditions:
  - {type: Ready, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 0 of 2 completed, lastTransitionTime: '2026-11-04T11:11:00Z'}
  - {type: InstanceReady, status: 'False', reason: InstanceProvisionFailed, severity: Error, message: 'failed to create AWSMachine instance: failed to run instance: InvalidParameterValue: The architecture
      ''arm64'' of the specified instance type does not match the architecture ''x86_64'' of the specified AMI.', lastTransitionTime: '2026-11-04T11:11:00Z'}
