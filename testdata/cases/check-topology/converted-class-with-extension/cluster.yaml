apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  annotations: {cluster.x-k8s.io/conversion-data: '{"kind":"Cluster","apiVersion":"cluster.x-k8s.io/v1beta2","spec":{"topology":{"classRef":{"name":"general"},"version":"v1.32.1","controlPlane":{"replicas":2,"deletion":{"nodeDrainTimeoutSeconds":300}},"workers":{"machineDeployments":[{"class":"worker","name":"web","replicas":2,"healthCheck":{"enabled":true,"checks":{"nodeStartupTimeoutSeconds":600,"unhealthyNodeConditions":[{"type":"Ready","status":"Unknown","timeoutSeconds":300}]},"remediation":{"triggerIf":{"unhealthyLessThanOrEqualTo":"40%"}}},"deletion":{"nodeDrainTimeoutSeconds":600}}]},"variables":[{"name":"greeting","value":"hi"},{"name":"password","value":"example"}]}}}'}
  creationTimestamp: '2026-09-01T08:00:00Z'
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta1
    fieldsV1: {'f:spec': {'f:topology': {'f:class': {}, 'f:controlPlane': {'f:nodeDrainTimeout': {}, 'f:replicas': {}}, 'f:variables': {'k:{"name":"greeting"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"password"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:version': {}, 'f:workers': {'f:machineDeployments': {'k:{"name":"web"}': {.: {}, 'f:class': {}, 'f:machineHealthCheck': {'f:enable': {}, 'f:maxUnhealthy': {}, 'f:nodeStartupTimeout': {}, 'f:unhealthyConditions': {}}, 'f:metadata': {}, 'f:name': {}, 'f:nodeDrainTimeout': {}, 'f:replicas': {}}}}}}}
    manager: kustomize-controller
    operation: Apply
  name: shop
  namespace: fleet
  resourceVersion: '1'
  uid: cluster
spec:
  controlPlaneEndpoint: {host: '', port: 0}
  topology:
    class: general
    controlPlane:
      metadata: {}
      nodeDrainTimeout: 5m0s
      replicas: 2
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
          nodeStartupTimeout: 10m0s
          unhealthyConditions:
          - {status: Unknown, timeout: 5m0s, type: Ready}
        metadata: {}
        name: web
        nodeDrainTimeout: 10m0s
        replicas: 2
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: ClusterClass
metadata:
  annotations: {cluster.x-k8s.io/conversion-data: '{"kind":"ClusterClass","apiVersion":"cluster.x-k8s.io/v1beta2","spec":{"infrastructure":{"templateRef":{"kind":"AWSClusterTemplate","name":"general","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2"}},"controlPlane":{"templateRef":{"kind":"KubeadmControlPlaneTemplate","name":"general","apiVersion":"controlplane.cluster.x-k8s.io/v1beta1"},"machineInfrastructure":{"templateRef":{"kind":"AWSMachineTemplate","name":"small","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2"}}},"workers":{"machineDeployments":[{"class":"worker","bootstrap":{"templateRef":{"kind":"KubeadmConfigTemplate","name":"web","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta1"}},"infrastructure":{"templateRef":{"kind":"AWSMachineTemplate","name":"small","apiVersion":"infrastructure.cluster.x-k8s.io/v1beta2"}}}]},"variables":[{"name":"greeting","required":false,"schema":{"openAPIV3Schema":{"type":"string","default":"hello"}}},{"name":"password","required":false,"schema":{"openAPIV3Schema":{"type":"string"}}}],"patches":[{"name":"greeting","definitions":[{"selector":{"apiVersion":"controlplane.cluster.x-k8s.io/v1beta1","kind":"KubeadmControlPlaneTemplate","matchResources":{"controlPlane":true}},"jsonPatches":[{"op":"add","path":"/spec/template/spec/kubeadmConfigSpec/preKubeadmCommands","valueFrom":{"template":"[echo control plane, echo {{ .greeting }}]"}}]}]}]}}'}
  creationTimestamp: '2026-09-01T08:00:00Z'
  managedFields:
  - apiVersion: cluster.x-k8s.io/v1beta1
    fieldsV1: {'f:spec': {'f:controlPlane': {'f:machineInfrastructure': {'f:ref': {}}, 'f:ref': {}}, 'f:infrastructure': {'f:ref': {}}, 'f:patches': {}, 'f:variables': {}, 'f:workers': {'f:machineDeployments': {'k:{"class":"worker"}': {.: {}, 'f:class': {}, 'f:template': {'f:bootstrap': {'f:ref': {}}, 'f:infrastructure': {'f:ref': {}}}}}}}}
    manager: kustomize-controller
    operation: Apply
  name: general
  namespace: fleet
  resourceVersion: '1'
  uid: clusterclass
spec:
  controlPlane:
    machineInfrastructure:
      ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: small, namespace: fleet}
    metadata: {}
    ref: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, name: general, namespace: fleet}
  infrastructure:
    ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: general, namespace: fleet}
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
  - metadata: {}
    name: greeting
    required: false
    schema:
      openAPIV3Schema: {default: hello, type: string}
  - metadata: {}
    name: password
    required: false
    schema:
      openAPIV3Schema: {type: string}
  workers:
    machineDeployments:
    - class: worker
      template:
        bootstrap:
          ref: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta1, kind: KubeadmConfigTemplate, name: web, namespace: fleet}
        infrastructure:
          ref: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: small, namespace: fleet}
        metadata: {}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata:
  annotations: {cluster.x-k8s.io/conversion-data: '{"kind":"KubeadmConfigTemplate","apiVersion":"bootstrap.cluster.x-k8s.io/v1beta2","spec":{"template":{"spec":{"joinConfiguration":{"nodeRegistration":{"kubeletExtraArgs":[{"name":"max-pods","value":"110"}]}},"preKubeadmCommands":["echo worker"]}}}}'}
  creationTimestamp: '2026-09-01T08:00:00Z'
  managedFields:
  - apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
    fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:joinConfiguration': {'f:nodeRegistration': {'f:kubeletExtraArgs': {'f:max-pods': {}}}}, 'f:postKubeadmCommands': {}, 'f:preKubeadmCommands': {}}}}}
    manager: kustomize-controller
    operation: Apply
  name: web
  namespace: fleet
  resourceVersion: '1'
  uid: kubeadmconfigtemplate
spec:
  template:
    metadata: {}
    spec:
      joinConfiguration:
        discovery: {}
        nodeRegistration:
          kubeletExtraArgs: {max-pods: '110'}
      preKubeadmCommands: [echo worker]
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlaneTemplate
metadata:
  annotations: {cluster.x-k8s.io/conversion-data: '{"kind":"KubeadmControlPlaneTemplate","apiVersion":"controlplane.cluster.x-k8s.io/v1beta2","spec":{"template":{"spec":{"kubeadmConfigSpec":{"clusterConfiguration":{"etcd":{"external":{"endpoints":["https://127.0.0.1:2379"],"caFile":"/etcd/ca.crt","certFile":"/etcd/client.crt","keyFile":"/etcd/client.key"}},"apiServer":{"extraArgs":[{"name":"audit-log-maxage","value":"30"}]}}},"rollout":{"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1}}}}}}}'}
  creationTimestamp: '2026-09-01T08:00:00Z'
  managedFields:
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:kubeadmConfigSpec': {'f:clusterConfiguration': {'f:apiServer': {'f:extraArgs': {'f:audit-log-maxage': {}}}, 'f:etcd': {'f:external': {'f:caFile': {}, 'f:certFile': {}, 'f:endpoints': {}, 'f:keyFile': {}}}}, 'f:files': {}}}}}}
    manager: kustomize-controller
    operation: Apply
  name: general
  namespace: fleet
  resourceVersion: '1'
  uid: kubeadmcontrolplanetemplate
spec:
  template:
    metadata: {}
    spec:
      kubeadmConfigSpec:
        clusterConfiguration:
          apiServer:
            extraArgs: {audit-log-maxage: '30'}
          controllerManager: {}
          dns: {}
          etcd:
            external:
              caFile: /etcd/ca.crt
              certFile: /etcd/client.crt
              endpoints: ['https://127.0.0.1:2379']
              keyFile: /etcd/client.key
          networking: {}
          scheduler: {}
      machineTemplate:
        metadata: {}
      rolloutStrategy:
        rollingUpdate: {maxSurge: 1}
        type: RollingUpdate
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  creationTimestamp: '2026-09-01T08:00:00Z'
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:instanceType': {}}}}}
    manager: kustomize-controller
    operation: Apply
  name: small
  namespace: fleet
  resourceVersion: '1'
  uid: awsmachinetemplate
spec:
  template:
    spec: {hostAffinity: default, instanceType: t3.small}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterTemplate
metadata:
  creationTimestamp: '2026-09-01T08:00:00Z'
  managedFields:
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:region': {}}}}}
    manager: kustomize-controller
    operation: Apply
  name: general
  namespace: fleet
  resourceVersion: '1'
  uid: awsclustertemplate
spec:
  template:
    spec: {region: eu-west-1}
