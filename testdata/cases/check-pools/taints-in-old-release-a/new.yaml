apiVersion: cluster.x-k8s.io/v1beta2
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
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: web}
      taints: [{key: gpu, effect: NoSchedule, propagation: Always}]
