apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: mill, namespace: team}
spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: mill}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: mill, namespace: team}
spec:
  version: v1.33.2
  replicas: 3
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: mill-cp}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: mill-cp, namespace: team}
spec:
  template:
    spec: {instanceType: m6i.large}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: batch, namespace: team}
spec:
  clusterName: mill
  replicas: 3
  selector:
    matchLabels: {pool: batch}
  template:
    metadata:
      labels: {pool: batch}
    spec:
      clusterName: mill
      version: v1.33.2
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: batch}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: batch-1}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: batch-1, namespace: team}
spec:
  template:
    spec: {instanceType: m6i.large}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: batch, namespace: team}
spec:
  template:
    spec:
      preKubeadmCommands: ['true']
