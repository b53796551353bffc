---
apiVersion: v1
kind: ConfigMap
metadata: {name: mc, namespace: f}
data:
  config: |
    apiVersion: machineconfiguration.openshift.io/v1
    kind: MachineConfig
    metadata: {name: a}
    spec: {kernelArguments: [two]}
