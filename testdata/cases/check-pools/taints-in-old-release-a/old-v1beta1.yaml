apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: web, namespace: fleet}
spec:
  clusterName: edge
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: edge
      version: v1.32.4
      bootstrap: {dataSecretName: web}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: web}
