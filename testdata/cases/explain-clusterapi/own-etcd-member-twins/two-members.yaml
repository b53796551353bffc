apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: fir, namespace: prod, creationTimestamp: '2026-10-01T08:00:00Z', generation: 1}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: fir-cp}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereCluster, name: fir}
status:
  observedGeneration: 1
  phase: Provisioned
  initialization: {infrastructureProvisioned: true, controlPlaneInitialized: true}
  conditions:
  - {type: RemoteConnectionProbe, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: ProbeSucceeded}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Initialized}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: fir-cp
  namespace: prod
  creationTimestamp: '2026-10-01T08:00:00Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: fir}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: fir, controller: true}
spec:
  replicas: 3
  version: v1.33.5
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachineTemplate, name: fir}
  kubeadmConfigSpec: {format: cloud-config}
status:
  observedGeneration: 1
  replicas: 4
  readyReplicas: 3
  availableReplicas: 3
  upToDateReplicas: 1
  initialization: {controlPlaneInitialized: true}
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Available}
  - {type: Initialized, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Initialized}
  - {type: RollingOut, status: 'True', lastTransitionTime: '2026-12-28T09:00:00Z', reason: RollingOut}
  - {type: EtcdClusterHealthy, status: 'False', lastTransitionTime: '2026-12-28T09:05:00Z', reason: NotHealthy, message: "* Machine fir-cp-new:\n  * EtcdMemberHealthy:\
      \ Waiting for a Node with spec.providerID vsphere://fir-cp-new to exist\n* Etcd member fir-cp-new does not have a corresponding Machine\n* Etcd member fir-cp-gone does not have a corresponding Machine"}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: fir-cp-0
  namespace: prod
  creationTimestamp: '2026-10-01T08:00:00Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: fir, cluster.x-k8s.io/control-plane: '', cluster.x-k8s.io/control-plane-name: fir-cp}
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: fir-cp, controller: true}
  finalizers: [machine.cluster.x-k8s.io]
spec:
  clusterName: fir
  version: v1.33.4
  providerID: vsphere://fir-cp-0
  bootstrap: {dataSecretName: fir-cp-0}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachine, name: fir-cp-0}
status:
  observedGeneration: 1
  phase: Running
  nodeRef: {name: fir-cp-0}
  initialization: {bootstrapDataSecretCreated: true, infrastructureProvisioned: true}
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Available}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NodeHealthy}
  - {type: NodeReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NodeReady}
  - {type: BootstrapConfigReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: UpToDate, status: 'False', lastTransitionTime: '2026-12-28T09:00:00Z', reason: NotUpToDate, message: '* Version v1.33.4, v1.33.5 required'}
  - {type: Deleting, status: 'False', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NotDeleting}
  - {type: APIServerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: ControllerManagerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: SchedulerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: EtcdPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: EtcdMemberHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Healthy}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: fir-cp-1
  namespace: prod
  creationTimestamp: '2026-10-01T08:00:00Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: fir, cluster.x-k8s.io/control-plane: '', cluster.x-k8s.io/control-plane-name: fir-cp}
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: fir-cp, controller: true}
  finalizers: [machine.cluster.x-k8s.io]
spec:
  clusterName: fir
  version: v1.33.4
  providerID: vsphere://fir-cp-1
  bootstrap: {dataSecretName: fir-cp-1}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachine, name: fir-cp-1}
status:
  observedGeneration: 1
  phase: Running
  nodeRef: {name: fir-cp-1}
  initialization: {bootstrapDataSecretCreated: true, infrastructureProvisioned: true}
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Available}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NodeHealthy}
  - {type: NodeReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NodeReady}
  - {type: BootstrapConfigReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: UpToDate, status: 'False', lastTransitionTime: '2026-12-28T09:00:00Z', reason: NotUpToDate, message: '* Version v1.33.4, v1.33.5 required'}
  - {type: Deleting, status: 'False', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NotDeleting}
  - {type: APIServerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: ControllerManagerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: SchedulerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: EtcdPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: EtcdMemberHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Healthy}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: fir-cp-2
  namespace: prod
  creationTimestamp: '2026-10-01T08:00:00Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: fir, cluster.x-k8s.io/control-plane: '', cluster.x-k8s.io/control-plane-name: fir-cp}
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: fir-cp, controller: true}
  finalizers: [machine.cluster.x-k8s.io]
spec:
  clusterName: fir
  version: v1.33.4
  providerID: vsphere://fir-cp-2
  bootstrap: {dataSecretName: fir-cp-2}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachine, name: fir-cp-2}
status:
  observedGeneration: 1
  phase: Running
  nodeRef: {name: fir-cp-2}
  initialization: {bootstrapDataSecretCreated: true, infrastructureProvisioned: true}
  conditions:
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Available}
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NodeHealthy}
  - {type: NodeReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NodeReady}
  - {type: BootstrapConfigReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Ready}
  - {type: UpToDate, status: 'False', lastTransitionTime: '2026-12-28T09:00:00Z', reason: NotUpToDate, message: '* Version v1.33.4, v1.33.5 required'}
  - {type: Deleting, status: 'False', lastTransitionTime: '2026-10-01T08:00:00Z', reason: NotDeleting}
  - {type: APIServerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: ControllerManagerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: SchedulerPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: EtcdPodHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Running}
  - {type: EtcdMemberHealthy, status: 'True', lastTransitionTime: '2026-10-01T08:00:00Z', reason: Healthy}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: fir-cp-new
  namespace: prod
  creationTimestamp: '2026-12-28T09:00:00Z'
  generation: 1
  labels: {cluster.x-k8s.io/cluster-name: fir, cluster.x-k8s.io/control-plane: '', cluster.x-k8s.io/control-plane-name: fir-cp}
  ownerReferences:
  - {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: fir-cp, controller: true}
  finalizers: [machine.cluster.x-k8s.io]
spec:
  clusterName: fir
  version: v1.33.5
  providerID: vsphere://fir-cp-new
  bootstrap: {dataSecretName: fir-cp-new}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachine, name: fir-cp-new}
status:
  observedGeneration: 1
  phase: Provisioned
  initialization: {bootstrapDataSecretCreated: true, infrastructureProvisioned: true}
  conditions:
  - {type: BootstrapConfigReady, status: 'True', lastTransitionTime: '2026-12-28T09:00:00Z', reason: Ready}
  - {type: UpToDate, status: 'True', lastTransitionTime: '2026-12-28T09:00:00Z', reason: UpToDate}
  - {type: Deleting, status: 'False', lastTransitionTime: '2026-12-28T09:00:00Z', reason: NotDeleting}
  - {type: APIServerPodHealthy, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID
      vsphere://fir-cp-new to exist'}
  - {type: ControllerManagerPodHealthy, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID
      vsphere://fir-cp-new to exist'}
  - {type: SchedulerPodHealthy, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID
      vsphere://fir-cp-new to exist'}
  - {type: EtcdPodHealthy, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID
      vsphere://fir-cp-new to exist'}
  - {type: EtcdMemberHealthy, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID
      vsphere://fir-cp-new to exist'}
  - {type: NodeHealthy, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID vsphere://fir-cp-new
      to exist'}
  - {type: NodeReady, status: Unknown, lastTransitionTime: '2026-12-28T09:00:00Z', reason: InspectionFailed, message: 'Waiting for a Node with spec.providerID vsphere://fir-cp-new
      to exist'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-12-28T09:03:00Z', reason: Ready}
  - {type: Ready, status: Unknown, lastTransitionTime: '2026-12-28T09:03:00Z', reason: ReadyUnknown, message: '* NodeHealthy: Waiting for a Node with spec.providerID
      vsphere://fir-cp-new to exist'}
  - {type: Available, status: 'False', lastTransitionTime: '2026-12-28T09:00:00Z', reason: NotReady}
