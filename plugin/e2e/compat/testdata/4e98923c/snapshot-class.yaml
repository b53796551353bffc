apiVersion: v1
items:
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfigTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general-worker
    namespace: default
  spec:
    template:
      spec:
        postKubeadmCommands:
        - rollout-pin.dev/left-out:6c95
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: c1
    namespace: default
  spec:
    topology:
      classRef:
        name: general
      controlPlane:
        replicas: 3
      variables:
      - name: image
        value: base
      version: v1.31.4
      workers:
        machineDeployments:
        - class: default-worker
          name: md-0
          replicas: 2
        - class: gpu-worker
          name: gpu-0
          replicas: 1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: ClusterClass
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general
    namespace: default
  spec:
    controlPlane:
      machineInfrastructure:
        templateRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: DockerMachineTemplate
          name: general-cp
      templateRef:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        name: general-cp
    infrastructure:
      templateRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: DockerClusterTemplate
        name: general
    patches:
    - definitions:
      - jsonPatches:
        - op: add
          path: /spec/template/spec/customImage
          valueFrom:
            template: '{{ .registry }}/node:{{ .image }}'
        selector:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: DockerMachineTemplate
          matchResources:
            machineDeploymentClass:
              names:
              - default-worker
      name: worker image
    - definitions:
      - jsonPatches:
        - op: add
          path: /spec/template/spec/kubeadmConfigSpec/clusterConfiguration/apiServer/extraArgs
          valueFrom:
            template: '[{name: audit-log-maxage, value: "{{ .auditDays }}"}]'
        selector:
          apiVersion: controlplane.cluster.x-k8s.io/v1beta2
          kind: KubeadmControlPlaneTemplate
          matchResources:
            controlPlane: true
      name: audit
    variables:
    - name: image
      required: true
      schema:
        openAPIV3Schema:
          type: string
    - name: registry
      required: false
      schema:
        openAPIV3Schema:
          default: docker.io
          type: string
    - name: auditDays
      required: false
      schema:
        openAPIV3Schema:
          default: 30
          minimum: 1
          type: integer
    workers:
      machineDeployments:
      - bootstrap:
          templateRef:
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: KubeadmConfigTemplate
            name: general-worker
        class: default-worker
        infrastructure:
          templateRef:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DockerMachineTemplate
            name: general-worker
      - bootstrap:
          templateRef:
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
            kind: KubeadmConfigTemplate
            name: general-worker
        class: gpu-worker
        infrastructure:
          templateRef:
            apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
            kind: DockerMachineTemplate
            name: general-gpu
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: KubeadmControlPlaneTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general-cp
    namespace: default
  spec:
    template:
      spec:
        kubeadmConfigSpec:
          clusterConfiguration:
            apiServer: {}
          joinConfiguration:
            nodeRegistration: {}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: DockerClusterTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general
    namespace: default
  spec:
    template:
      spec: {}
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: DockerMachineTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general-cp
    namespace: default
  spec:
    template:
      spec:
        customImage: cp:1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: DockerMachineTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general-gpu
    namespace: default
  spec:
    template:
      spec:
        customImage: gpu:1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: DockerMachineTemplate
  metadata:
    annotations:
      rollout-pin.dev/snapshot-format: "2"
    name: general-worker
    namespace: default
  spec:
    template:
      spec: {}
kind: List
metadata:
  annotations:
    rollout-pin.dev/source-revision: abc123
