apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: only-min
  namespace: default
  labels:
    cluster.x-k8s.io/cluster-name: c1
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "3"
spec:
  clusterName: c1
  template:
    spec:
      clusterName: c1
      version: v1.33.2
      bootstrap:
        dataSecretName: only-min-bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: only-min
