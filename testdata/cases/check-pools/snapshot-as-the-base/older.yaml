---
apiVersion: v1
kind: ConfigMap
metadata:
  name: rollout-pin-desired
  labels:
    rollout-pin.dev/desired: "true"
data:
  desired-1.yaml: |
    ---
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
    kind: KubeadmConfigTemplate
    metadata:
        name: k
        namespace: d
        annotations:
            rollout-pin.dev/snapshot-format: "2"
    spec:
        template:
            spec:
                preKubeadmCommands: ["rollout-pin.dev/left-out:b5fd"]
    ---
    apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    metadata:
        name: c
        namespace: d
        annotations:
            rollout-pin.dev/snapshot-format: "2"
    spec: {controlPlaneRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlane, name: cp}}
    ---
    apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineDeployment
    metadata:
        name: md
        namespace: d
        annotations:
            rollout-pin.dev/snapshot-format: "2"
    spec:
        clusterName: c
        replicas: 3
        selector: {matchLabels: {}}
        template:
            spec:
                clusterName: c
                version: v1.31.2
                bootstrap: {configRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: k}}
                infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: FooMachineTemplate, name: f}
    ---
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata:
        name: cp
        namespace: d
        annotations:
            rollout-pin.dev/snapshot-format: "2"
    spec:
        version: v1.31.2
        replicas: 3
        machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: FooMachineTemplate, name: f}}
        kubeadmConfigSpec:
            preKubeadmCommands: ["rollout-pin.dev/left-out:3b37"]
            joinConfiguration: {nodeRegistration: {name: "--creds robot:sunshine"}}
    ---
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: FooMachineTemplate
    metadata:
        name: f
        namespace: d
        annotations:
            rollout-pin.dev/snapshot-format: "2"
    spec: {template: {spec: {size: big, bindpw: sunshine, passcode: 4711, activationCode: abcd}}}
