apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: barn, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata: {name: barn-mp, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec:
  clusterName: barn
  replicas: 3
  template:
    spec:
      clusterName: barn
      version: v1.32.4
      bootstrap: {dataSecretName: ''}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSManagedMachinePool, name: barn-mp}
status:
  observedGeneration: 2
  replicas: 3
  readyReplicas: 3
  availableReplicas: 3
  nodeRefs:
  - {name: n0}
  - {name: n1}
  - {name: n2}
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
  - {type: ReplicasReady, status: 'True', lastTransitionTime: '2026-07-22T10:30:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AWSManagedMachinePool
metadata: {name: barn-mp, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {}
status:
  ready: true
  replicas: 3
  conditions:
  - {type: EKSNodegroupReady, status: 'False', reason: EKSNodegroupReconciliationFailed, severity: Error, message: failed to wait for nodegroup to be active, lastTransitionTime: '2026-09-20T08:30:00Z'}
