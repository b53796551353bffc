apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Namespace
  metadata: {name: default}
- apiVersion: v1
  kind: Node
  metadata:
    name: canyon-md-0-1
    labels: {kubernetes.io/hostname: canyon-md-0-1, topology.kubernetes.io/zone: zone-a}
    annotations: {cluster.x-k8s.io/cluster-name: canyon, cluster.x-k8s.io/cluster-namespace: prod, cluster.x-k8s.io/machine: canyon-md-0-1, cluster.x-k8s.io/owner-kind: MachineSet,
      cluster.x-k8s.io/owner-name: canyon-md-0-x7k2p}
  spec: {}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions:
    - {type: Ready, status: 'True'}
    volumesAttached:
    - {name: kubernetes.io/csi/disk.example.com^vol-ledger-0, devicePath: ''}
    volumesInUse: [kubernetes.io/csi/disk.example.com^vol-ledger-0]
- apiVersion: v1
  kind: Node
  metadata:
    name: canyon-md-0-2
    labels: {kubernetes.io/hostname: canyon-md-0-2, topology.kubernetes.io/zone: zone-a}
    annotations: {cluster.x-k8s.io/cluster-name: canyon, cluster.x-k8s.io/cluster-namespace: prod, cluster.x-k8s.io/machine: canyon-md-0-2, cluster.x-k8s.io/owner-kind: MachineSet,
      cluster.x-k8s.io/owner-name: canyon-md-0-x7k2p}
  spec: {}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions:
    - {type: Ready, status: 'True'}
- apiVersion: v1
  kind: Node
  metadata:
    name: canyon-md-0-3
    labels: {kubernetes.io/hostname: canyon-md-0-3, topology.kubernetes.io/zone: zone-a}
    annotations: {cluster.x-k8s.io/cluster-name: canyon, cluster.x-k8s.io/cluster-namespace: prod, cluster.x-k8s.io/machine: canyon-md-0-3, cluster.x-k8s.io/owner-kind: MachineSet,
      cluster.x-k8s.io/owner-name: canyon-md-0-x7k2p}
  spec: {}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions:
    - {type: Ready, status: 'True'}
- apiVersion: v1
  kind: Namespace
  metadata: {name: ledger}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data-ledger-0, namespace: ledger}
  spec: {volumeName: pv-ledger-0}
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pv-ledger-0}
  spec:
    csi: {driver: disk.example.com, volumeHandle: vol-ledger-0}
    claimRef: {kind: PersistentVolumeClaim, namespace: ledger, name: data-ledger-0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: topology.kubernetes.io/zone
            operator: In
            values: [zone-a]
- apiVersion: v1
  kind: Pod
  metadata:
    name: ledger-0
    namespace: ledger
    labels: {app: ledger}
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: ledger, uid: ledger, controller: true}
  spec:
    nodeName: canyon-md-0-1
    containers:
    - {name: app, image: 'registry.example.com/app:1'}
    volumes:
    - name: data
      persistentVolumeClaim: {claimName: data-ledger-0}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: 'True'}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: rook-ceph-mon-pdb, namespace: ledger, generation: 1}
  spec:
    selector:
      matchLabels: {app: ledger}
    minAvailable: 1
  status: {observedGeneration: 1, expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0}
- apiVersion: v1
  kind: Namespace
  metadata: {name: kube-system}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dns-6d5f8c7b9-p0000
    namespace: kube-system
    labels: {app: dns, pod-template-hash: 6d5f8c7b9}
    ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: dns-6d5f8c7b9, uid: dns, controller: true}
  spec:
    nodeName: canyon-md-0-1
    containers:
    - {name: app, image: 'registry.example.com/app:1'}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: 'True'}
