apiVersion: v1
kind: ConfigMap
metadata: {name: east-pools-kubelet, namespace: fleet}
data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: KubeletConfig
    metadata: {name: pods}
    spec: {kubeletConfig: {maxPods: 500}}
