apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: web}
spec: {weight: 10}
---
apiVersion: hive.openshift.io/v1
kind: ClusterDeployment
metadata: {name: east, namespace: east}
spec: {clusterName: east}
