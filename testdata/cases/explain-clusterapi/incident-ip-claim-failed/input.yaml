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
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-11-04T10:50:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 1
  template:
    spec:
      clusterName: orchard
      version: v1.33.4
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3MachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 1 replicas, current 0 available', lastTransitionTime: '2026-11-04T10:50:00Z'}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 1 replicas, current 0 available', lastTransitionTime: '2026-11-04T10:50:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: farm
  creationTimestamp: '2026-11-04T10:50:00Z'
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
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3MachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 0, availableReplicas: 0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3Machine, name: pears-a-0}
status:
  phase: Provisioning
  conditions:
  - {type: InfrastructureReady, status: 'False', reason: WaitingForMetal3Data, severity: Info, message: 1 of 2 completed, lastTransitionTime: '2026-11-04T10:50:00Z'}
  - {type: NodeHealthy, status: 'False', reason: WaitingForNodeRef, severity: Info, lastTransitionTime: '2026-11-04T10:50:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: Metal3Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
  annotations: {metal3.io/BareMetalHost: farm/host-1}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForMetal3Data, severity: Info, message: 1 of 2 completed, lastTransitionTime: '2026-11-04T10:50:00Z'}
  - {type: AssociateBMH, status: 'True', lastTransitionTime: '2026-11-04T10:50:00Z'}
  - {type: Metal3DataReady, status: 'False', reason: WaitingForMetal3Data, severity: Info, lastTransitionTime: '2026-11-04T10:50:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: Metal3DataClaim
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3Machine, name: pears-a-0, controller: true}
spec: {}
status:
  renderedData: {name: pears-3, namespace: farm}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: Metal3Data
metadata:
  name: pears-3
  namespace: farm
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3DataClaim, name: pears-a-0, controller: true}
spec: {}
status: {}
---
apiVersion: ipam.metal3.io/v1alpha1
kind: IPClaim
metadata:
  name: pears-3-provisioning
  namespace: farm
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: Metal3Data, name: pears-3, controller: true}
spec: {}
status: {errorMessage: Exhausted IP Pools}
---
apiVersion: metal3.io/v1alpha1
kind: BareMetalHost
metadata: {name: host-1, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec: {}
status:
  errorMessage: ''
  operationalStatus: OK
  provisioning: {state: available}
