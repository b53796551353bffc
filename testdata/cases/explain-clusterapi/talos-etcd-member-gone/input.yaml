apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: barn, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1alpha3, kind: TalosControlPlane, name: barn-cp}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha3
kind: TalosControlPlane
metadata: {name: barn-cp, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {replicas: 3, version: v1.32.6}
status:
  observedGeneration: 2
  replicas: 4
  readyReplicas: 4
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
  - {type: MachinesReady, status: 'True', lastTransitionTime: '2026-09-19T15:40:00Z'}
  - {type: Resized, status: 'False', reason: ScalingDown, severity: Warning, message: Scaling down control plane to 3 replicas (actual 4), lastTransitionTime: '2026-09-19T15:30:00Z'}
  - {type: EtcdClusterHealthyCondition, status: 'False', reason: EtcdClusterUnhealthy, severity: Warning, message: 'expected to have 4 members, got 3', lastTransitionTime: '2026-09-19T15:50:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-0
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-19T12:50:00Z'
  ownerReferences:
  - {kind: TalosControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-19T12:53:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-19T12:53:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-19T12:53:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-09-19T12:53:00Z'}
  nodeRef: {name: barn-cp-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-1
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-19T15:30:00Z'
  ownerReferences:
  - {kind: TalosControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.6}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-19T15:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-19T15:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-19T15:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-09-19T15:33:00Z'}
  nodeRef: {name: barn-cp-1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-2
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-19T15:00:00Z'
  ownerReferences:
  - {kind: TalosControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.6}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-19T15:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-19T15:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-19T15:03:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-09-19T15:03:00Z'}
  nodeRef: {name: barn-cp-2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-cp-3
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-19T14:30:00Z'
  ownerReferences:
  - {kind: TalosControlPlane, name: barn-cp, controller: true}
spec: {clusterName: barn, version: v1.32.6}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-19T14:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-19T14:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-19T14:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-09-19T14:33:00Z'}
  nodeRef: {name: barn-cp-3}
