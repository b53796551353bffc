apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  resourceVersion: "7"
  uid: 5d1c6d0e-0000-4000-8000-000000000001
  creationTimestamp: "2026-01-01T00:00:00Z"
  name: edge-web
  namespace: fleet
spec:
  clusterName: edge
  replicas: 6
  selector: {}
  template:
    spec:
      clusterName: edge
      version: v1.33.1
      bootstrap:
        dataSecretName: bootstrap
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: edge-web-1
