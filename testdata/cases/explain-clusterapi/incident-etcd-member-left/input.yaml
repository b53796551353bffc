apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: orchard, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: orchard-cp}
status:
  observedGeneration: 1
  phase: Provisioned
  conditions:
  - {type: ControlPlaneReady, status: 'False', reason: RollingUpdateInProgress, severity: Warning, message: Rolling 2 replicas with outdated spec (1 replicas up to date), lastTransitionTime: '2026-11-04T09:40:00Z'}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata: {name: orchard-cp, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec: {replicas: 3, version: v1.33.4}
status:
  observedGeneration: 1
  initialized: true
  ready: true
  replicas: 3
  readyReplicas: 3
  updatedReplicas: 1
  version: v1.32.6
  conditions:
  - {type: Ready, status: 'False', reason: RollingUpdateInProgress, severity: Warning, message: Rolling 2 replicas with outdated spec (1 replicas up to date), lastTransitionTime: '2026-11-04T09:40:00Z'}
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: EtcdClusterHealthy, status: 'False', reason: EtcdClusterUnhealthy, severity: Error, message: etcd member orchard-cp-old does not have a corresponding machine, lastTransitionTime: '2026-11-04T10:00:00Z'}
  - {type: MachinesSpecUpToDate, status: 'False', reason: RollingUpdateInProgress, severity: Warning, message: Rolling 2 replicas with outdated spec (1 replicas up to date), lastTransitionTime: '2026-11-04T09:40:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: orchard-cp-0
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: orchard-cp, controller: true}
spec:
  clusterName: orchard
  version: v1.32.6
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: orchard-cp-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {name: orchard-cp-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: orchard-cp-1
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: orchard-cp, controller: true}
spec:
  clusterName: orchard
  version: v1.32.6
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: orchard-cp-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {name: orchard-cp-1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: orchard-cp-2
  namespace: farm
  creationTimestamp: '2026-11-04T09:40:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: orchard-cp, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: orchard-cp-2}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T09:45:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T09:45:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T09:45:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-04T09:45:00Z'}
  nodeRef: {name: orchard-cp-2}
