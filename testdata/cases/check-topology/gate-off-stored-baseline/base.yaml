apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: ml
  namespace: fleet
spec:
  topology:
    classRef:
      name: std
    controlPlane:
      replicas: 3
    version: v1.32.0
    workers:
      machineDeployments:
      - class: worker
        name: inference
        replicas: 5
      - class: worker
        name: tuning
        version: v1.32.0
        replicas: 2
      - class: worker
        name: training
        version: v1.32.0
        replicas: 3
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata:
  name: std
  namespace: fleet
spec:
  infrastructure:
    templateRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: DockerClusterTemplate
      name: std
  controlPlane:
    templateRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlaneTemplate
      name: std
    machineInfrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DockerMachineTemplate
        name: std
  workers:
    machineDeployments:
    - class: worker
      bootstrap:
        templateRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
          kind: KubeadmConfigTemplate
          name: std
      infrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: DockerMachineTemplate
          name: std
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerClusterTemplate
metadata:
  name: std
  namespace: fleet
spec:
  template:
    spec: {}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata:
  name: std
  namespace: fleet
spec:
  template:
    spec:
      extraMounts:
      - containerPath: /data
        hostPath: /data
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata:
  name: std
  namespace: fleet
spec:
  template:
    spec:
      kubeadmConfigSpec:
        preKubeadmCommands:
        - date
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: std
  namespace: fleet
spec:
  template:
    spec:
      preKubeadmCommands:
      - date
