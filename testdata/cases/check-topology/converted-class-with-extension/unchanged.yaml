apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: small, namespace: fleet}
spec:
  template:
    spec: {instanceType: t3.small}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata: {name: general, namespace: fleet}
spec:
  template:
    spec: {region: eu-west-1}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlaneTemplate
metadata: {name: general, namespace: fleet}
spec:
  template:
    spec:
      kubeadmConfigSpec:
        clusterConfiguration:
          apiServer:
            extraArgs: {audit-log-maxage: '30'}
          etcd:
            external:
              caFile: /etcd/ca.crt
              certFile: /etcd/client.crt
              endpoints: ['https://127.0.0.1:2379']
              keyFile: /etcd/client.key
        files: []
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: web, namespace: fleet}
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs: {max-pods: '110'}
      postKubeadmCommands: []
      preKubeadmCommands: [echo worker]
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata: {name: general, namespace: fleet}
spec:
  controlPlane:
    machineInfrastructure:
      ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: small}
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: general}
  infrastructure:
    ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: general}
  patches:
  - definitions:
    - jsonPatches:
      - op: add
        path: /spec/template/spec/kubeadmConfigSpec/preKubeadmCommands
        valueFrom: {template: '[echo control plane, echo {{ .greeting }}]'}
      selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta1
        kind: KubeadmControlPlaneTemplate
        matchResources: {controlPlane: true}
    name: greeting
  - external: {generateExtension: gen.ext}
    name: e
  variables:
  - name: greeting
    required: false
    schema:
      openAPIV3Schema: {default: hello, type: string}
  - name: password
    required: false
    schema:
      openAPIV3Schema: {type: string}
  workers:
    machineDeployments:
    - class: worker
      template:
        bootstrap:
          ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: web}
        infrastructure:
          ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: small}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: shop, namespace: fleet}
spec:
  topology:
    class: general
    controlPlane: {nodeDrainTimeout: 5m, replicas: 2}
    variables:
    - {name: greeting, value: hi}
    - {name: password, value: example}
    version: v1.32.1
    workers:
      machineDeployments:
      - class: worker
        machineHealthCheck:
          enable: true
          maxUnhealthy: 40%
          nodeStartupTimeout: 10m
          unhealthyConditions:
          - {status: Unknown, timeout: 300s, type: Ready}
        metadata: {}
        name: web
        nodeDrainTimeout: 10m
        replicas: 2
