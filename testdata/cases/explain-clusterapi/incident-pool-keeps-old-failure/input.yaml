apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: orchard, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec: {}
status:
  phase: Provisioned
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ControlPlaneInitialized, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ControlPlaneReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 2
  providerIDList: ['aws:///a/i-0', 'aws:///a/i-1']
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: ''}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSManagedMachinePool, name: pears}
status:
  observedGeneration: 1
  phase: Failed
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  bootstrapReady: true
  infrastructureReady: true
  failureReason: InvalidConfiguration
  failureMessage: MachinePool infrastructure resource infrastructure.cluster.x-k8s.io/v1beta2, Kind=AWSManagedMachinePool with name "pears" has been deleted after being ready
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-03T21:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-03T21:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-03T21:00:00Z'}
  - {type: ReplicasReady, status: 'True', lastTransitionTime: '2026-11-03T21:00:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSManagedMachinePool
metadata:
  name: pears
  namespace: farm
  creationTimestamp: '2026-11-03T20:50:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachinePool, name: pears, controller: true}
spec: {}
status:
  ready: true
  replicas: 2
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-03T21:00:00Z'}
  - {type: EKSNodegroupReady, status: 'True', lastTransitionTime: '2026-11-03T21:00:00Z'}
