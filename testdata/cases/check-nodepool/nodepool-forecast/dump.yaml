apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo, namespace: clusters}
spec:
  platform: {type: Azure}
  release: {image: "example.com/ocp:4.18.10"}
status: {version: {history: [{state: Completed, version: 4.18.10}]}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
  namespace: clusters
  resourceVersion: "1"
  generation: 4
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f
    hypershift.openshift.io/nodePoolCurrentConfig: 434e6e79
    hypershift.openshift.io/nodePoolCurrentRolloutConfig: 38c2a3cd
spec:
  clusterName: demo
  release: {image: "example.com/ocp:4.18.5"}
  management: {upgradeType: Replace}
  platform: {type: Azure}
  config: [{name: base}]
status:
  version: 4.18.5
  conditions:
  - {type: UpdatingVersion, status: "False", observedGeneration: 4}
  - {type: UpdatingConfig, status: "False", observedGeneration: 4}
  - {type: ConfigUpdatePending, status: "False", observedGeneration: 4}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: workers
  namespace: clusters-demo
  generation: 7
  annotations: {hypershift.openshift.io/nodePool: clusters/workers, hypershift.openshift.io/nodePoolTargetRolloutConfig: 9db67280}
spec:
  replicas: 12
  template: {spec: {version: 4.18.5, bootstrap: {dataSecretName: user-data-workers-c3481e6f}, infrastructureRef: {kind: AzureMachineTemplate, name: workers-5d41402a}}}
status: {observedGeneration: 7, replicas: 12, availableReplicas: 12, upToDateReplicas: 12}
