apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  platform: {type: AWS}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
status:
  conditions:
  - {type: Available, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Degraded, status: 'True', reason: UnavailableReplicas, message: ingress-operator deployment has 1 unavailable replicas, observedGeneration: 1, lastTransitionTime: '2026-11-04T11:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d}
spec:
  clusterName: orchard
  replicas: 0
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 1
  version: 4.20.8
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: AllNodesHealthy, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Ready, status: 'False', reason: ScalingDown, message: Scaling down MachineSet to 0 replicas (actual 1), lastTransitionTime: '2026-11-04T10:50:00Z', observedGeneration: 1}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard
  replicas: 0
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AgentMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 0
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AgentMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  deletionTimestamp: '2026-11-04T10:50:00Z'
  finalizers: [machine.cluster.x-k8s.io]
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AgentMachine, name: pears-a-0}
status:
  phase: Deleting
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: DrainingSucceeded, status: 'False', reason: Draining, severity: Info, message: "Drain not completed yet (started at 2026-11-04T10:50:00Z):\n* Pods with eviction failed:\n  * Cannot evict pod\
      \ as it would violate the pod's disruption budget. The disruption budget router-default needs 1 healthy pods and has 1 currently: openshift-ingress/router-default-6d8-x7k", lastTransitionTime: '2026-11-04T11:59:00Z'}
  nodeRef: {name: pears-a-0}
