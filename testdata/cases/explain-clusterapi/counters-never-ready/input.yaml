apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: barn, namespace: farm, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec: {}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: barn-w, namespace: farm, generation: 2, creationTimestamp: '2026-09-20T09:54:00Z'}
spec:
  clusterName: barn
  replicas: 1
  selector: {}
  template:
    spec:
      clusterName: barn
      version: v1.32.4
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KThreesConfigTemplate, name: w}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: w}
status:
  observedGeneration: 2
  replicas: 1
  readyReplicas: 0
  availableReplicas: 0
  updatedReplicas: 1
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 1 replicas, current 0 available', lastTransitionTime: '2026-09-20T09:54:00Z', severity: Warning}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 1 replicas, current 0 available', lastTransitionTime: '2026-09-20T09:54:00Z', severity: Warning}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: barn-w-a
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-20T09:54:00Z'
  ownerReferences:
  - {kind: MachineDeployment, name: barn-w, controller: true}
spec:
  clusterName: barn
  replicas: 1
  selector: {}
  template:
    spec:
      clusterName: barn
      version: v1.32.4
      bootstrap:
        configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KThreesConfigTemplate, name: w}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: w}
status:
  observedGeneration: 2
  replicas: 1
  readyReplicas: 0
  availableReplicas: 0
  conditions:
  - {type: Resized, status: 'False', reason: ScalingUp, severity: Warning, message: Scaling up MachineSet to 1 replicas (actual 0), lastTransitionTime: '2026-09-20T09:54:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: barn-w-a0
  namespace: farm
  generation: 2
  creationTimestamp: '2026-09-20T09:57:00Z'
  ownerReferences:
  - {kind: MachineSet, name: barn-w-a, controller: true}
spec:
  clusterName: barn
  version: v1.32.4
  bootstrap:
    configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KThreesConfigTemplate, name: w}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: w}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-20T10:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-20T10:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-20T10:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-09-20T10:00:00Z'}
  nodeRef: {name: barn-w-a0}
