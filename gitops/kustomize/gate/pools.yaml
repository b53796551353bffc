apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
spec:
  clusterName: demo
  replicas: 2
  management:
    upgradeType: Replace
  platform:
    type: KubeVirt
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: batch
  namespace: clusters
  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: edge
  template:
    spec:
      clusterName: edge
      version: v1.32.1
      bootstrap:
        dataSecretName: batch
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: batch
