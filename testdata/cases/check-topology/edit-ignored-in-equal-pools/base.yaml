apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: eks, namespace: default}
spec:
  infrastructure:
    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSManagedClusterTemplate, name: eks}
  controlPlane:
    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: AWSManagedControlPlaneTemplate, name: eks}
  workers:
    machinePools:
    - class: worker
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: EKSConfigTemplate, name: eks}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSManagedMachinePoolTemplate, name: small}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePoolTemplate
metadata: {name: small, namespace: default}
spec:
  template:
    spec: {instanceType: m6i.large}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedClusterTemplate
metadata: {name: eks, namespace: default}
spec:
  template:
    spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlaneTemplate
metadata: {name: eks, namespace: default}
spec:
  template:
    spec: {region: eu-west-1}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: EKSConfigTemplate
metadata: {name: eks, namespace: default}
spec:
  template:
    spec: {}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: east, namespace: default}
spec:
  topology:
    classRef: {name: eks}
    version: v1.32.1
    workers:
      machinePools:
      - {class: worker, name: mp-0, replicas: 2}
      - {class: worker, name: mp-1, replicas: 3}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: west, namespace: default}
spec:
  topology:
    classRef: {name: eks}
    version: v1.32.1
    workers:
      machinePools:
      - {class: worker, name: mp-0, replicas: 2}
      - {class: worker, name: mp-1, replicas: 3}
