apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: workers
spec:
  clusterName: demo
  release:
    image: quay.io/openshift-release-dev/ocp-release:4.18.5-x86_64
  management:
    upgradeType: Replace
  config: [{name: a}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
      kind: KubeletConfig
    metadata: {name: a}
    spec: {kubeletConfig: {maxPods: 200}}
