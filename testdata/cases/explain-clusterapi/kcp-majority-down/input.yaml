apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: barn, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: barn-cp}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: barn-cp, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {replicas: 3, version: v1.32.4}
status:
  observedGeneration: 2
  replicas: 3
  updatedReplicas: 3
  readyReplicas: 2
  unavailableReplicas: 1
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
  - {type: EtcdClusterHealthy, status: Unknown, reason: EtcdClusterInspectionFailed, message: Failed to list nodes which are hosting the etcd members, lastTransitionTime: '2026-09-20T09:40:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-0
  namespace: farm
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: KubeadmControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: Unknown, reason: NodeConditionsFailed, message: Node condition Ready is Unknown., lastTransitionTime: '2026-09-20T09:30:00Z'}
  - {type: APIServerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:30:00Z'}
  - {type: ControllerManagerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:30:00Z'}
  - {type: SchedulerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:30:00Z'}
  - {type: EtcdPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:30:00Z'}
  - {type: EtcdMemberHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:30:00Z'}
  nodeRef: {name: barn-cp-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-1
  namespace: farm
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: KubeadmControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: APIServerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: ControllerManagerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: SchedulerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: EtcdPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: EtcdMemberHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  nodeRef: {name: barn-cp-1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-2
  namespace: farm
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: KubeadmControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.4}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: APIServerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: ControllerManagerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: SchedulerPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: EtcdPodHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  - {type: EtcdMemberHealthy, status: Unknown, reason: PodInspectionFailed, message: Failed to get the node which is hosting this component, lastTransitionTime: '2026-09-20T09:40:00Z'}
  nodeRef: {name: barn-cp-2}
