apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: web}
spec: {weight: 10}
---
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: batch}
spec: {weight: 10}
