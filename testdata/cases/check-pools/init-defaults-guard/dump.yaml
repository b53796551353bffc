apiVersion: operator.cluster.x-k8s.io/v1alpha2
kind: CoreProvider
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: cluster-api
  namespace: capi-system
spec:
  version: v1.11.11
---
apiVersion: operator.cluster.x-k8s.io/v1alpha2
kind: ControlPlaneProvider
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: kubeadm
  namespace: capi-kubeadm-control-plane-system
spec:
  version: v1.11.11
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop
  namespace: shop
spec:
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSCluster
    name: shop
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: shop-cp
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop
  namespace: shop
spec:
  region: eu-west-1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop-cp
  namespace: shop
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: nodes
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop-cp
  namespace: shop
spec:
  replicas: 3
  version: v1.32.4
  kubeadmConfigSpec:
    clusterConfiguration:
      controllerManager:
        extraArgs:
        - name: cloud-provider
          value: external
    initConfiguration:
      localAPIEndpoint: {}
      nodeRegistration:
        imagePullPolicy: IfNotPresent
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
    joinConfiguration:
      nodeRegistration:
        name: '{{ ds.meta_data.local_hostname }}'
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
  machineTemplate:
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: shop-cp
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop-md
  namespace: shop
spec:
  template:
    spec:
      instanceType: m5.large
      iamInstanceProfile: nodes
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop-md
  namespace: shop
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          name: '{{ ds.meta_data.local_hostname }}'
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: shop-md
  namespace: shop
spec:
  clusterName: shop
  replicas: 2
  selector:
    matchLabels:
      pool: shop-md
  template:
    metadata:
      labels:
        pool: shop-md
    spec:
      clusterName: shop
      version: v1.32.4
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: shop-md
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: shop-md
