apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: web, namespace: meadow}
spec:
  clusterName: fern
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: fern
      version: {{ required "set kube.version" .Values.kube.version }}
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: small}
