apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: web}
spec: {weight: 10}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: lab, namespace: clusters}
spec:
  release: {image: "registry.example.com/ocp-release:4.19.1-multi"}
  platform: {type: AWS}
