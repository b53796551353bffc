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
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 1
  template:
    spec:
      clusterName: orchard
      version: v1.33.4
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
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
  creationTimestamp: '2026-10-05T12:00:00Z'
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
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 0, availableReplicas: 0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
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
  - {type: NodeHealthy, status: 'False', reason: NodeConditionsFailed, severity: Warning, message: Node condition Ready is False., lastTransitionTime: '2026-11-04T11:10:00Z'}
  nodeRef: {name: pears-a-0}
---
apiVersion: v1
kind: Node
metadata: {name: pears-a-0}
status:
  conditions:
  - {type: Ready, status: 'False', reason: KubeletNotReady, message: PLEG is not healthy, lastTransitionTime: '2026-11-04T11:10:00Z'}
