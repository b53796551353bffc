apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: workers, namespace: edge}
spec:
  clusterName: edge
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: edge
      version: v1.33.2
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: "{{ .Values.template }}"}
