apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo}
spec: {release: {image: "example.com/ocp-release:5.0.1-multi"}, platform: {type: AWS}, }
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: a}
spec: {clusterName: demo, replicas: 2, release: {image: "example.com/ocp-release:5.0.1-multi"}, management: {upgradeType: Replace}, platform: {type: AWS, aws: {instanceType: m6i.large, subnet: {id: subnet-0aaa1111}}}, config: [{name: c0}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: c0}
data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: Kubeletconfig
    metadata: {name: a}
    spec: {kubeletConfig: {maxPods: 200}}
