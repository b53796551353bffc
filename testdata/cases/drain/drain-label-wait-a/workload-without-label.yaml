apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ''
      cluster.x-k8s.io/cluster-name: walnut
      cluster.x-k8s.io/cluster-namespace: fleet
      cluster.x-k8s.io/labels-from-machine: node.cluster.x-k8s.io/pool
      cluster.x-k8s.io/machine: walnut-md-0-r278j-6d9n9
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: walnut-md-0-r278j
    creationTimestamp: '2026-12-28T12:27:13Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: walnut-md-0-r278j-6d9n9
      kubernetes.io/os: linux
      node.cluster.x-k8s.io/pool: walnut-md-0
      topology.kubernetes.io/zone: zone-a
    name: walnut-md-0-r278j-6d9n9
    resourceVersion: '544'
    uid: ebc0560a-c842-4a4f-a6d8-3f4c527bf42f
  spec:
    providerID: aws:///zone-a/i-cec2619f4881981d9
  status:
    allocatable:
      cpu: '4'
      memory: 16Gi
      pods: '110'
    capacity:
      cpu: '4'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-28T12:27:13Z'
      lastTransitionTime: '2026-12-28T12:27:13Z'
      reason: KubeletReady
      status: 'True'
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ''
      bootID: ''
      containerRuntimeVersion: ''
      kernelVersion: ''
      kubeProxyVersion: ''
      kubeletVersion: v1.34.1
      machineID: ''
      operatingSystem: ''
      osImage: ''
      systemUUID: ''
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ''
      cluster.x-k8s.io/cluster-name: walnut
      cluster.x-k8s.io/cluster-namespace: fleet
      cluster.x-k8s.io/labels-from-machine: node.cluster.x-k8s.io/pool
      cluster.x-k8s.io/machine: walnut-md-0-r278j-ddc2k
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: walnut-md-0-r278j
    creationTimestamp: '2026-12-28T12:27:13Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: walnut-md-0-r278j-ddc2k
      kubernetes.io/os: linux
      node.cluster.x-k8s.io/pool: walnut-md-0
      topology.kubernetes.io/zone: zone-a
    name: walnut-md-0-r278j-ddc2k
    resourceVersion: '540'
    uid: 9f1aa30f-74b7-4dec-90ba-3afc357bc904
  spec:
    providerID: aws:///zone-a/i-ec367553985970b48
  status:
    allocatable:
      cpu: '4'
      memory: 16Gi
      pods: '110'
    capacity:
      cpu: '4'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-28T12:27:13Z'
      lastTransitionTime: '2026-12-28T12:27:13Z'
      reason: KubeletReady
      status: 'True'
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ''
      bootID: ''
      containerRuntimeVersion: ''
      kernelVersion: ''
      kubeProxyVersion: ''
      kubeletVersion: v1.34.1
      machineID: ''
      operatingSystem: ''
      osImage: ''
      systemUUID: ''
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      cluster.x-k8s.io/annotations-from-machine: ''
      cluster.x-k8s.io/cluster-name: walnut
      cluster.x-k8s.io/cluster-namespace: fleet
      cluster.x-k8s.io/labels-from-machine: node.cluster.x-k8s.io/pool
      cluster.x-k8s.io/machine: walnut-md-0-r278j-jl5tv
      cluster.x-k8s.io/owner-kind: MachineSet
      cluster.x-k8s.io/owner-name: walnut-md-0-r278j
    creationTimestamp: '2026-12-28T12:27:13Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: walnut-md-0-r278j-jl5tv
      kubernetes.io/os: linux
      node.cluster.x-k8s.io/pool: walnut-md-0
      topology.kubernetes.io/zone: zone-a
    name: walnut-md-0-r278j-jl5tv
    resourceVersion: '527'
    uid: c86bac07-7d77-45df-b164-6e6471cf0eb1
  spec:
    providerID: aws:///zone-a/i-c1498557094b1b766
  status:
    allocatable:
      cpu: '4'
      memory: 16Gi
      pods: '110'
    capacity:
      cpu: '4'
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-12-28T12:27:13Z'
      lastTransitionTime: '2026-12-28T12:27:13Z'
      reason: KubeletReady
      status: 'True'
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 0
    nodeInfo:
      architecture: ''
      bootID: ''
      containerRuntimeVersion: ''
      kernelVersion: ''
      kubeProxyVersion: ''
      kubeletVersion: v1.34.1
      machineID: ''
      operatingSystem: ''
      osImage: ''
      systemUUID: ''
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: '2026-12-28T12:27:30Z'
    labels:
      kubernetes.io/metadata.name: walnut-apps
    name: walnut-apps
    resourceVersion: '1728'
    uid: 2ecdfb49-f4e1-4daa-8f35-1909bd466ba6
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-28T12:27:31Z'
    generateName: encoder-848649fc6f-
    generation: 1
    labels:
      app: encoder
      pod-template-hash: 848649fc6f
    name: encoder-848649fc6f-dp6ln
    namespace: walnut-apps
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: encoder-848649fc6f
      uid: d1b3865b-340e-44a7-94f3-93a7eda407b0
    resourceVersion: '1798'
    uid: 1c3fdc6c-83c8-46ea-a1c7-ce2f193d2984
  spec:
    containers:
    - image: registry.example.com/encoder:1.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: walnut-md-0-r278j-jl5tv
    nodeSelector:
      node.cluster.x-k8s.io/pool: walnut-md-0
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T12:27:31Z'
      status: 'True'
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T12:27:31Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-12-28T12:27:31Z'
      status: 'True'
      type: PodScheduled
    containerStatuses:
    - image: registry.example.com/encoder:1.0
      imageID: ''
      lastState: {}
      name: main
      ready: true
      restartCount: 0
      state:
        running:
          startedAt: '2026-12-28T12:27:31Z'
    phase: Running
    qosClass: BestEffort
    startTime: '2026-12-28T12:27:31Z'
kind: List
metadata:
  resourceVersion: ''
