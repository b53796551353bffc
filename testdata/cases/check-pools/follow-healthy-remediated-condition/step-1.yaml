apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: prod
  namespace: default
spec:
  clusterName: prod
  selector:
    matchLabels: {cluster.x-k8s.io/deployment-name: prod-md-0}
  checks:
    unhealthyNodeConditions:
    - {type: DiskPressure, status: "True", timeoutSeconds: 300}
