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
        name: c1
        namespace: default
    spec:
        topology:
            classRef:
                name: general
            version: v1.31.4
            controlPlane:
                replicas: 3
            workers:
                machineDeployments:
                    - class: default-worker
                      name: md-0
                      replicas: 2
                    - class: gpu-worker
                      name: gpu-0
                      replicas: 1
    ---
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: ClusterClass
    metadata:
        name: general
        namespace: default
    spec:
        workers:
            machineDeployments:
                - class: default-worker
                  bootstrap:
                    templateRef:
                        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
                        kind: KubeadmConfigTemplate
                        name: general-worker
                  infrastructure:
                    templateRef:
                        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
                        kind: DockerMachineTemplate
                        name: general-worker
                - class: gpu-worker
                  bootstrap:
                    templateRef:
                        apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
                        kind: KubeadmConfigTemplate
                        name: general-worker
                  infrastructure:
                    templateRef:
                        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
                        kind: DockerMachineTemplate
                        name: general-gpu
        controlPlane:
            machineInfrastructure:
                templateRef:
                    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
                    kind: DockerMachineTemplate
                    name: general-cp
    ---
    apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: KubeadmControlPlaneTemplate
    metadata:
        name: general-cp
        namespace: default
