apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: std, namespace: fleet, resourceVersion: '1', uid: uAWSClusterTemplatestd}
spec:
  template:
    spec: {region: eu-west-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: std-cp, namespace: fleet, resourceVersion: '1', uid: uAWSMachineTemplatestd-cp}
spec:
  template:
    spec: {iamInstanceProfile: nodes, instanceType: m5.large}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: std-md, namespace: fleet, resourceVersion: '1', uid: uAWSMachineTemplatestd-md}
spec:
  template:
    spec: {iamInstanceProfile: nodes, instanceType: m5.large}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlaneTemplate
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: std, namespace: fleet, resourceVersion: '1', uid: uKubeadmControlPlaneTemplatestd}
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
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: std-md, namespace: fleet, resourceVersion: '1', uid: uKubeadmConfigTemplatestd-md}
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
metadata: {creationTimestamp: '2026-09-01T08:00:00Z', generation: 1, name: std, namespace: fleet, resourceVersion: '1', uid: uClusterClassstd}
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
metadata:
  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": {"name": "shop", "namespace":
      "fleet"}, "spec": {"topology": {"classRef": {"name": "std"}, "version": "v1.32.4", "controlPlane": {"replicas": 3}, "workers": {"machineDeployments": [{"class":
      "worker", "name": "md", "replicas": 2}]}}}}'}
  creationTimestamp: '2026-09-01T08:00:00Z'
  generation: 1
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        .: {}
        f:topology:
          .: {}
          f:classRef:
            .: {}
            f:name: {}
          f:controlPlane:
            .: {}
            f:replicas: {}
          f:version: {}
          f:workers:
            .: {}
            f:machineDeployments:
              .: {}
              k:{"name":"md"}:
                .: {}
                f:class: {}
                f:name: {}
                f:replicas: {}
    manager: argocd-controller
    operation: Update
    time: '2026-09-01T08:00:00Z'
  - apiVersion: cluster.x-k8s.io/v1beta2
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:topology:
          f:workers:
            f:machineDeployments:
              k:{"name":"md"}:
                f:metadata:
                  .: {}
                  f:annotations:
                    .: {}
                    f:topology.cluster.x-k8s.io/defer-upgrade: {}
    manager: kubectl-edit
    operation: Update
    time: '2026-09-01T08:00:00Z'
  name: shop
  namespace: fleet
  resourceVersion: '1'
  uid: uClustershop
spec:
  topology:
    classRef: {name: std}
    controlPlane: {replicas: 3}
    version: v1.32.4
    workers:
      machineDeployments:
      - class: worker
        metadata:
          annotations: {topology.cluster.x-k8s.io/defer-upgrade: ''}
        name: md
        replicas: 2
