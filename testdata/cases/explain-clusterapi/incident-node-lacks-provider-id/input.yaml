apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: orchard, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec: {}
status:
  phase: Provisioned
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ControlPlaneReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-11-04T08:00:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: pears}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 0
  availableReplicas: 0
  unavailableReplicas: 2
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T08:00:00Z'}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-11-04T08:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: farm
  creationTimestamp: '2026-11-04T08:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: pears}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T08:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachine, name: pears-a-0}
status:
  phase: Provisioned
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T08:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T08:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T08:03:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeProvisioning, severity: Warning, lastTransitionTime: '2026-11-04T08:04:00Z'}
  infrastructureReady: true
  bootstrapReady: true
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-1
  namespace: farm
  creationTimestamp: '2026-11-04T08:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachine, name: pears-a-1}
status:
  phase: Provisioned
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T08:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T08:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T08:03:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeProvisioning, severity: Warning, lastTransitionTime: '2026-11-04T08:04:00Z'}
  infrastructureReady: true
  bootstrapReady: true
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereMachine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T08:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  ready: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T08:04:00Z'}
  - {type: VMProvisioned, status: 'True', lastTransitionTime: '2026-11-04T08:04:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereMachine
metadata:
  name: pears-a-1
  namespace: farm
  creationTimestamp: '2026-11-04T08:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-1, controller: true}
spec: {}
status:
  ready: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T08:04:00Z'}
  - {type: VMProvisioned, status: 'True', lastTransitionTime: '2026-11-04T08:04:00Z'}
