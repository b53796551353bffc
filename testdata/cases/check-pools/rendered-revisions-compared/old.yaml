apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: fleet}
spec:
  clusterName: heath
  replicas: 3
  selector:
    matchLabels: {pool: web}
  template:
    metadata:
      labels: {pool: web}
    spec:
      clusterName: heath
      version: v1.34.3
      bootstrap: {dataSecretName: join}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: small
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: jobs, namespace: fleet}
spec:
  clusterName: heath
  replicas: 3
  selector:
    matchLabels: {pool: jobs}
  template:
    metadata:
      labels: {pool: jobs}
    spec:
      clusterName: heath
      version: v1.34.3
      bootstrap: {dataSecretName: join}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: small
