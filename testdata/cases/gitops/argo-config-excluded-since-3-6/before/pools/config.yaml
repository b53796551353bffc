apiVersion: v1
kind: ConfigMap
metadata: {name: kubelet, namespace: fleet}
data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: KubeletConfig
    metadata: {name: k}
    spec: {kubeletConfig: {maxPods: 100}}
