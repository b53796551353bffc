kubernetesVersion: v1.34.1
---
gpu: false
