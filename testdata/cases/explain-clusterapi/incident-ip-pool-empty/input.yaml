apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: orchard, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: orchard-cp}
status:
  observedGeneration: 1
  phase: Provisioned
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-11-04T11:10:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 1
  template:
    spec:
      clusterName: orchard
      version: v1.33.4
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 1 replicas, current 0 available', lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 1 replicas, current 0 available', lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: farm
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 1
  template:
    spec:
      clusterName: orchard
      version: v1.33.4
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 0, availableReplicas: 0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachine, name: pears-a-0}
status:
  phase: Provisioning
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForStaticIPAllocation, severity: Info, message: 1 of 2 completed, lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: WaitingForStaticIPAllocation, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: NodeHealthy, status: 'False', reason: WaitingForNodeRef, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereMachine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForStaticIPAllocation, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: VMProvisioned, status: 'False', reason: WaitingForStaticIPAllocation, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: VSphereVM
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereMachine, name: pears-a-0, controller: true}
spec: {}
status:
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForStaticIPAllocation, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: IPAddressClaimed, status: 'False', reason: WaitingForIPAddress, severity: Info, message: 0 of 1 completed, lastTransitionTime: '2026-11-04T11:10:00Z'}
  - {type: VMProvisioned, status: 'False', reason: WaitingForStaticIPAllocation, severity: Info, lastTransitionTime: '2026-11-04T11:10:00Z'}
---
apiVersion: ipam.cluster.x-k8s.io/v1beta1
kind: IPAddressClaim
metadata:
  name: pears-a-0-0-0
  namespace: farm
  creationTimestamp: '2026-11-04T11:10:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: VSphereVM, name: pears-a-0, controller: true}
spec:
  poolRef: {apiGroup: ipam.cluster.x-k8s.io, kind: InClusterIPPool, name: nodes}
