apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: delta-web, namespace: fleet}
spec:
  clusterName: delta
  replicas: 2
  selector:
    matchLabels: {pool: delta-web}
  template:
    metadata:
      labels: {pool: delta-web}
    spec:
      clusterName: delta
      version: v1.33.2
      bootstrap:
        configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: delta-web}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: delta-web-2}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: delta-web, namespace: fleet}
spec:
  template:
    spec:
      preKubeadmCommands: [echo one]
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: delta-web-2, namespace: fleet}
spec:
  template:
    spec:
      instanceType: m7i.large
      rootVolume: {size: 50}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: delta-web, namespace: fleet}
spec:
  template:
    spec:
      instanceType: m6i.large
      rootVolume: {size: 50}
