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
kind: MachinePool
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-11-04T10:20:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.33.4
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachinePool, name: pears}
status:
  observedGeneration: 1
  phase: Provisioning
  bootstrapReady: true
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForInfrastructure, severity: Info, lastTransitionTime: '2026-11-04T10:20:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T10:20:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: WaitingForInfrastructure, severity: Info, lastTransitionTime: '2026-11-04T10:20:00Z'}
  - {type: ReplicasReady, status: 'True', lastTransitionTime: '2026-11-04T10:20:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePool
metadata:
  name: pears
  namespace: farm
  creationTimestamp: '2026-11-04T10:20:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachinePool, name: pears, controller: true}
spec:
  template: {vmSize: Standard_NC6}
