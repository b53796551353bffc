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
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  managedFields:
  - manager: kubectl-edit
    operation: Update
    time: '2026-11-04T08:50:00Z'
    fieldsV1:
      f:spec:
        f:nodeDrainTimeout: {}
        f:replicas: {}
  annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d}
spec:
  clusterName: orchard
  replicas: 3
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
  nodeDrainTimeout: 1d
status:
  replicas: 2
  version: 4.20.8
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: AllNodesHealthy, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Ready, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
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
  readyReplicas: 2
  availableReplicas: 2
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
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
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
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
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {name: pears-a-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-1
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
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
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {name: pears-a-1}
