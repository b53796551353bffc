apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata: {name: std, namespace: fleet}
spec:
  template:
    spec: {region: eu-west-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: std-cp, namespace: fleet}
spec:
  template:
    spec: {iamInstanceProfile: nodes, instanceType: m5.large}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: std-md, namespace: fleet}
spec:
  template:
    spec: {iamInstanceProfile: nodes, instanceType: m5.large}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {name: std, namespace: fleet}
spec:
  template:
    spec:
      kubeadmConfigSpec:
        clusterConfiguration:
          controllerManager:
            extraArgs:
            - {name: cloud-provider, value: external}
        initConfiguration:
          nodeRegistration:
            kubeletExtraArgs:
            - {name: cloud-provider, value: external}
            name: node
        joinConfiguration:
          nodeRegistration:
            kubeletExtraArgs:
            - {name: cloud-provider, value: external}
            name: node
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: std-md, namespace: fleet}
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - {name: cloud-provider, value: external}
          name: node
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: std, namespace: fleet}
spec:
  controlPlane:
    machineInfrastructure:
      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: std-cp}
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: std}
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: std}
  workers:
    machineDeployments:
    - bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: std-md}
      class: worker
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: std-md}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  topology:
    classRef: {name: std}
    controlPlane: {replicas: 3}
    version: v1.32.4
    workers:
      machineDeployments:
      - {class: worker, name: md, replicas: 2}
