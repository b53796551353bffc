apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: barn, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata: {name: barn-mp, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec:
  clusterName: barn
  replicas: 5
  template:
    spec:
      clusterName: barn
      version: v1.32.4
      bootstrap: {dataSecretName: ''}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachinePool, name: barn-mp}
status:
  observedGeneration: 2
  replicas: 4
  readyReplicas: 3
  availableReplicas: 3
  nodeRefs:
  - {name: n0}
  - {name: n1}
  - {name: n2}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
  - {type: ReplicasReady, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePool
metadata: {name: barn-mp, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {}
status:
  ready: true
  replicas: 4
  conditions:
  - {type: ScaleSetDesiredReplicas, status: 'False', reason: ScaleSetScalingUp, severity: Info, lastTransitionTime: '2026-09-20T05:30:00Z'}
  - {type: ScaleSetModelUpdated, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-mp-0
  namespace: farm
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: MachinePool, name: barn-mp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  nodeRef: {name: barn-mp-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-mp-1
  namespace: farm
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: MachinePool, name: barn-mp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  nodeRef: {name: barn-mp-1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-mp-2
  namespace: farm
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: MachinePool, name: barn-mp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  nodeRef: {name: barn-mp-2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-mp-3
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-20T10:26:00Z'
  ownerReferences:
  - {kind: MachinePool, name: barn-mp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Provisioning
  conditions:
  - {type: Ready, status: 'False', reason: Creating, lastTransitionTime: '2026-09-20T10:26:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-20T10:29:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: Creating, lastTransitionTime: '2026-09-20T10:26:00Z'}
  - {type: NodeHealthy, status: 'False', reason: WaitingForNodeRef, lastTransitionTime: '2026-09-20T10:26:00Z'}
