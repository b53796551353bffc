# A sample dump of a management cluster. Replace it with your own.
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo, namespace: clusters, resourceVersion: "10"}
spec:
  platform: {type: KubeVirt}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
  resourceVersion: "11"
  generation: 1
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f
spec:
  clusterName: demo
  replicas: 2
  management: {upgradeType: Replace}
  platform: {type: KubeVirt}
  release: {image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64}
status:
  version: 4.18.5
  replicas: 2
  conditions:
  - {type: UpdatingVersion, status: "False", observedGeneration: 1}
  - {type: UpdatingConfig, status: "False", observedGeneration: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: workers
  namespace: clusters-demo
  resourceVersion: "12"
  generation: 1
  annotations:
    hypershift.openshift.io/nodePool: clusters/workers
spec:
  replicas: 2
  template:
    spec:
      version: 4.18.5
      bootstrap: {dataSecretName: user-data-workers-c3481e6f}
status: {observedGeneration: 1, replicas: 2, availableReplicas: 2, upToDateReplicas: 2}
---
apiVersion: v1
kind: SecretList
items:
- metadata:
    name: token-workers-c3481e6f
    namespace: clusters-demo
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
- metadata:
    name: user-data-workers-c3481e6f
    namespace: clusters-demo
    annotations:
      hypershift.openshift.io/nodePool: clusters/workers
