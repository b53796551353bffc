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
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: pears, namespace: farm, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: pears}
      infrastructureRef: {kind: HCloudMachineTemplate, name: pears, apiGroup: infrastructure.cluster.x-k8s.io}
status:
  observedGeneration: 1
  replicas: 2
  upToDateReplicas: 2
  readyReplicas: 1
  availableReplicas: 1
  conditions:
  - {type: MachinesReady, status: 'False', reason: NotReady, message: "* Machine pears-a-0:\n  * InfrastructureReady: exceeded hcloud rate limit with calling function \"GetServer\"", lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: MachinesUpToDate, status: 'True', reason: UpToDate, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ScalingUp, status: 'False', reason: NotScalingUp, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ScalingDown, status: 'False', reason: NotScalingDown, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Available, status: 'False', reason: NotAvailable, message: '1 available replicas, at least 2 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 2)', lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: RollingOut, status: 'False', reason: NotRollingOut, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pears-a
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: v1.31.4
      bootstrap: {dataSecretName: pears}
      infrastructureRef: {kind: HCloudMachineTemplate, name: pears, apiGroup: infrastructure.cluster.x-k8s.io}
status:
  observedGeneration: 1
  replicas: 2
  upToDateReplicas: 2
  readyReplicas: 1
  availableReplicas: 1
  conditions:
  - {type: MachinesReady, status: 'False', reason: NotReady, message: "* Machine pears-a-0:\n  * InfrastructureReady: exceeded hcloud rate limit with calling function \"GetServer\"", lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: MachinesUpToDate, status: 'True', reason: UpToDate, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ScalingUp, status: 'False', reason: NotScalingUp, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ScalingDown, status: 'False', reason: NotScalingDown, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {kind: HCloudMachine, name: pears-a-0, apiGroup: infrastructure.cluster.x-k8s.io}
status:
  phase: Running
  conditions:
  - {type: Available, status: 'False', reason: NotReady, lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: Ready, status: 'False', reason: NotReady, message: '* InfrastructureReady: exceeded hcloud rate limit with calling function "GetServer"', lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: UpToDate, status: 'True', reason: UpToDate, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapConfigReady, status: 'True', reason: Ready, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'False', reason: RateLimitExceeded, message: exceeded hcloud rate limit with calling function "GetServer", lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: NodeHealthy, status: 'True', reason: NodeHealthy, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeReady, status: 'True', reason: NodeReady, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Deleting, status: 'False', reason: NotDeleting, lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {kind: Node, name: pears-a-0}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pears-a-1
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.31.4
  bootstrap: {dataSecretName: pears}
  infrastructureRef: {kind: HCloudMachine, name: pears-a-1, apiGroup: infrastructure.cluster.x-k8s.io}
status:
  phase: Running
  conditions:
  - {type: Available, status: 'True', reason: Available, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: UpToDate, status: 'True', reason: UpToDate, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapConfigReady, status: 'True', reason: Ready, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', reason: Ready, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', reason: NodeHealthy, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeReady, status: 'True', reason: NodeReady, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Deleting, status: 'False', reason: NotDeleting, lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {kind: Node, name: pears-a-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachine
metadata:
  name: pears-a-0
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  ready: true
  conditions:
  - {type: Ready, status: 'False', reason: RateLimitExceeded, severity: Warning, message: exceeded hcloud rate limit with calling function "GetServer", lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: HetznerAPIReachable, status: 'False', reason: RateLimitExceeded, severity: Warning, message: exceeded hcloud rate limit with calling function "GetServer", lastTransitionTime: '2026-11-04T02:00:00Z'}
  - {type: ServerAvailable, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ServerCreateSucceeded, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: HCloudMachine
metadata:
  name: pears-a-1
  namespace: farm
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-1, controller: true}
spec: {}
status:
  ready: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
