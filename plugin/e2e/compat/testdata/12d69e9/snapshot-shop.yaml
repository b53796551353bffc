---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rollout-pin-desired
  labels:
    rollout-pin.dev/desired: "true"
  annotations:
    rollout-pin.dev/source-revision: abc123
data:
  desired-1.yaml: |
    ---
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    metadata:
        name: shop
        namespace: default
    spec:
        controlPlaneRef:
            apiGroup: controlplane.cluster.x-k8s.io
            kind: KubeadmControlPlane
            name: shop-cp
        infrastructureRef:
            apiGroup: infrastructure.cluster.x-k8s.io
            kind: DockerCluster
            name: shop
    ---
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    metadata:
        name: shop-md-0
        namespace: default
    spec:
        clusterName: shop
        replicas: 4
        selector:
            matchLabels:
                pool: md-0
        template:
            metadata:
                labels:
                    pool: md-0
            spec:
                clusterName: shop
                version: v1.32.1
                failureDomain: a
                bootstrap:
                    configRef:
                        apiGroup: bootstrap.cluster.x-k8s.io
                        kind: KubeadmConfigTemplate
                        name: shop-md-0
                infrastructureRef:
                    apiGroup: infrastructure.cluster.x-k8s.io
                    kind: DockerMachineTemplate
                    name: shop-md-1
    ---
    apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: KubeadmControlPlane
    metadata:
        name: shop-cp
        namespace: default
    spec:
        version: v1.32.1
        replicas: 3
