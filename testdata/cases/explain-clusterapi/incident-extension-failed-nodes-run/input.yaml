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
kind: MachineDeployment
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-11-04T09:00:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: pears}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 2
  availableReplicas: 2
  unavailableReplicas: 0
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T09:10:00Z'}
  - {type: Available, status: 'True', lastTransitionTime: '2026-11-04T09:10:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: farm
  creationTimestamp: '2026-11-04T09:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: pears}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2, unavailableReplicas: 0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T09:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachine, name: pears-a-0}
status:
  phase: Failed
  conditions:
  - {type: Ready, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping process
      failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T09:03:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping
      process failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-04T09:03:00Z'}
  failureReason: CreateError
  failureMessage: 'Failure detected from referenced resource infrastructure.cluster.x-k8s.io/v1beta1, Kind=AzureMachine with name "pears-a-0": failed to reconcile AzureMachine service vmextensions: extension
    state failed. This likely means the Kubernetes node bootstrapping process failed or timed out. Check VM boot diagnostics logs to learn more'
  nodeRef: {kind: Node, name: pears-a-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-1
  namespace: farm
  creationTimestamp: '2026-11-04T09:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureMachine, name: pears-a-1}
status:
  phase: Failed
  conditions:
  - {type: Ready, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping process
      failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T09:03:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping
      process failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-04T09:03:00Z'}
  failureReason: CreateError
  failureMessage: 'Failure detected from referenced resource infrastructure.cluster.x-k8s.io/v1beta1, Kind=AzureMachine with name "pears-a-1": failed to reconcile AzureMachine service vmextensions: extension
    state failed. This likely means the Kubernetes node bootstrapping process failed or timed out. Check VM boot diagnostics logs to learn more'
  nodeRef: {kind: Node, name: pears-a-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-11-04T09:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  failureReason: CreateError
  failureMessage: 'failed to reconcile AzureMachine service vmextensions: extension state failed. This likely means the Kubernetes node bootstrapping process failed or timed out. Check VM boot diagnostics
    logs to learn more'
  vmState: Succeeded
  conditions:
  - {type: Ready, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping process
      failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: BootstrapSucceeded, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping
      process failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: VMRunning, status: 'True', lastTransitionTime: '2026-11-04T09:04:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: pears-a-1
  namespace: farm
  creationTimestamp: '2026-11-04T09:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-1, controller: true}
spec: {}
status:
  failureReason: CreateError
  failureMessage: 'failed to reconcile AzureMachine service vmextensions: extension state failed. This likely means the Kubernetes node bootstrapping process failed or timed out. Check VM boot diagnostics
    logs to learn more'
  vmState: Succeeded
  conditions:
  - {type: Ready, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping process
      failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: BootstrapSucceeded, status: 'False', reason: Failed, severity: Error, message: 'vmextensions failed to create or update. err: extension state failed. This likely means the Kubernetes node bootstrapping
      process failed or timed out. Check VM boot diagnostics logs to learn more', lastTransitionTime: '2026-11-04T09:20:00Z'}
  - {type: VMRunning, status: 'True', lastTransitionTime: '2026-11-04T09:04:00Z'}
