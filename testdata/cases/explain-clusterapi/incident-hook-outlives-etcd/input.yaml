apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  deletionTimestamp: '2026-11-04T10:20:00Z'
  finalizers: [cluster.cluster.x-k8s.io]
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KThreesControlPlane, name: pears}
status:
  phase: Deleting
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ControlPlaneReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata:
  name: pears
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  deletionTimestamp: '2026-11-04T10:21:00Z'
  finalizers: [kthrees.controlplane.cluster.x-k8s.io]
  labels: {cluster.x-k8s.io/cluster-name: orchard}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, name: orchard, controller: true}
spec:
  replicas: 1
  version: v1.31.4+k3s1
  machineTemplate:
    infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  unavailableReplicas: 1
  initialized: true
  conditions:
  - {type: Ready, status: 'False', reason: Deleting, severity: Info, lastTransitionTime: '2026-11-04T10:21:00Z'}
  - {type: Resized, status: 'False', reason: Deleting, severity: Info, lastTransitionTime: '2026-11-04T10:21:00Z'}
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-0
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  deletionTimestamp: '2026-11-04T10:18:00Z'
  finalizers: [machine.cluster.x-k8s.io]
  labels: {cluster.x-k8s.io/cluster-name: orchard, cluster.x-k8s.io/control-plane: ''}
  annotations: {pre-terminate.delete.hook.machine.cluster.x-k8s.io: k3s}
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KThreesControlPlane, name: pears, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4+k3s1
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: DockerMachine, name: pears-0}
status:
  phase: Deleting
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: DrainingSucceeded, status: 'True', lastTransitionTime: '2026-11-04T10:19:00Z'}
  - {type: PreTerminateDeleteHookSucceeded, status: 'False', reason: WaitingExternalHook, severity: Info, lastTransitionTime: '2026-11-04T10:19:00Z'}
  nodeRef: {kind: Node, name: pears-0}
