apiVersion: v1
kind: ConfigMap
metadata: {name: kubelet}
data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: KubeletConfig
    metadata: {name: pods}
    spec: {kubeletConfig: {maxPods: 200}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: logging}
data: {level: info}
