# Clusters of Cluster API for `explain --demo`: a pool in every state. Names are
# invented.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: shop, namespace: apps, generation: 2, resourceVersion: "7100"}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: shop-cp}}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: shop-cp
  namespace: apps
  generation: 3
  resourceVersion: "7400"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  managedFields:
  - {manager: argocd-controller, operation: Apply, apiVersion: controlplane.cluster.x-k8s.io/v1beta2, time: "2026-09-20T09:12:00Z", fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:version": {}}}}
spec:
  replicas: 3
  version: v1.33.1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-cp}}}
  kubeadmConfigSpec: {clusterConfiguration: {certificatesDir: /etc/pki}}
status: {observedGeneration: 3, replicas: 3, upToDateReplicas: 1, readyReplicas: 3, availableReplicas: 3, version: v1.32.1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-cp-r4t7k
  namespace: apps
  creationTimestamp: "2026-09-20T09:12:30Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: shop-cp, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-cp-r4t7k}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-cp-r4t7k}}
status: {phase: Running, nodeRef: {name: ip-10-0-4-47}, conditions: [{type: UpToDate, status: "True", reason: UpToDate, lastTransitionTime: "2026-09-20T09:40:00Z"}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-cp-8xq2m
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: shop-cp, controller: true}]
spec: {clusterName: shop, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-cp-8xq2m}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-cp-8xq2m}}
status: {phase: Running, nodeRef: {name: ip-10-0-5-84}, conditions: [{type: UpToDate, status: "False", reason: NotUpToDate, message: "* Version v1.32.1, v1.33.1 required", lastTransitionTime: "2026-09-20T09:12:10Z"}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-cp-zl5vd
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: shop-cp, controller: true}]
spec: {clusterName: shop, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-cp-zl5vd}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-cp-zl5vd}}
status: {phase: Running, nodeRef: {name: ip-10-0-3-32}, conditions: [{type: UpToDate, status: "False", reason: NotUpToDate, message: "* Version v1.32.1, v1.33.1 required", lastTransitionTime: "2026-09-20T09:12:10Z"}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-web
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  annotations: {argocd.argoproj.io/tracking-id: "shop:cluster.x-k8s.io/MachineDeployment:apps/shop-web", rollout-pin.dev/revision: 3f2a91c}
  managedFields:
  - {manager: argocd-controller, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, time: "2026-09-20T09:12:00Z", fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:version": {}}}}}}
spec:
  clusterName: shop
  replicas: 4
  rollout: {strategy: {type: RollingUpdate}}
  selector: {matchLabels: {pool: shop-web}}
  template: {spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-web}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web}}}
status: {observedGeneration: 4, replicas: 4, upToDateReplicas: 3, readyReplicas: 4, availableReplicas: 4}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: shop-web-7d9fk
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/deployment-name: shop-web}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "1"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: shop-web, controller: true}]
spec:
  clusterName: shop
  replicas: 1
  selector: {matchLabels: {pool: shop-web}}
  template: {spec: {clusterName: shop, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-web}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web}}}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: shop-web-c2x8p
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-09-20T09:12:30Z"
  labels: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/deployment-name: shop-web}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "2"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: shop-web, controller: true}]
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {pool: shop-web}}
  template: {spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-web}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-web}}}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, availableReplicas: 3}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-7d9fk-q5nwz
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  deletionTimestamp: "2026-09-20T09:48:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-web-7d9fk, controller: true}]
spec: {clusterName: shop, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-web-7d9fk-q5nwz}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-web-7d9fk-q5nwz}}
status: {phase: Deleting, nodeRef: {name: ip-10-0-4-7}, conditions: [{type: Deleting, status: "True", reason: DrainingNode, lastTransitionTime: "2026-09-20T09:48:00Z", message: "Drain not completed yet (started at 2026-09-20T09:48:00Z):\n* Pod prod/basket-0: cannot evict pod as it would violate the pod's disruption budget. The disruption budget basket needs 3 healthy pods and has 3 currently"}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-c2x8p-4jm6s
  namespace: apps
  creationTimestamp: "2026-09-20T09:12:31Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-web-c2x8p, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-web-c2x8p-4jm6s}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-web-c2x8p-4jm6s}}
status: {phase: Running, nodeRef: {name: ip-10-0-5-17}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-c2x8p-b7trc
  namespace: apps
  creationTimestamp: "2026-09-20T09:24:05Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-web-c2x8p, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-web-c2x8p-b7trc}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-web-c2x8p-b7trc}}
status: {phase: Running, nodeRef: {name: ip-10-0-3-54}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-web-c2x8p-w9hlf
  namespace: apps
  creationTimestamp: "2026-09-20T09:36:40Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-web-c2x8p, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-web-c2x8p-w9hlf}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-web-c2x8p-w9hlf}}
status: {phase: Running, nodeRef: {name: ip-10-0-4-91}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-search
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
spec:
  clusterName: shop
  replicas: 3
  rollout: {strategy: {type: RollingUpdate}}
  selector: {matchLabels: {pool: shop-search}}
  template: {spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-search}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-search-2}}}
status: {observedGeneration: 4, replicas: 3, upToDateReplicas: 3, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: shop-search-m5k7v
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-08-02T07:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop, cluster.x-k8s.io/deployment-name: shop-search}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "3"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: shop-search, controller: true}]
spec:
  clusterName: shop
  replicas: 3
  selector: {matchLabels: {pool: shop-search}}
  template: {spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-search}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-search-2}}}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-search-m5k7v-d2nqx
  namespace: apps
  creationTimestamp: "2026-08-02T07:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-search-m5k7v, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-search-m5k7v-d2nqx}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-search-m5k7v-d2nqx}}
status: {phase: Running, nodeRef: {name: ip-10-0-5-39}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-search-m5k7v-h8wbz
  namespace: apps
  creationTimestamp: "2026-08-02T07:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-search-m5k7v, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-search-m5k7v-h8wbz}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-search-m5k7v-h8wbz}}
status: {phase: Running, nodeRef: {name: ip-10-0-3-76}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: shop-search-m5k7v-t6vgc
  namespace: apps
  creationTimestamp: "2026-09-20T10:27:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: shop-search-m5k7v, controller: true}]
spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: shop-search-m5k7v-t6vgc}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: shop-search-m5k7v-t6vgc}}
status: {phase: Provisioning, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: shop-spot
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: shop}
spec:
  clusterName: shop
  replicas: 6
  rollout: {strategy: {type: RollingUpdate}}
  selector: {matchLabels: {pool: shop-spot}}
  template: {spec: {clusterName: shop, version: v1.33.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: shop-spot}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop-spot}}}
status: {replicas: 6}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: pay, namespace: apps, generation: 2, resourceVersion: "7100"}
spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: pay-cp}}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  name: pay-cp
  namespace: apps
  generation: 3
  resourceVersion: "7400"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
spec:
  replicas: 1
  version: v1.32.1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-cp}}}
  kubeadmConfigSpec: {clusterConfiguration: {certificatesDir: /etc/pki}}
status: {observedGeneration: 3, replicas: 1, upToDateReplicas: 1, readyReplicas: 1, availableReplicas: 1, version: v1.32.1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-cp-k3s9x
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlane, name: pay-cp, controller: true}]
spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-cp-k3s9x}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-cp-k3s9x}}
status: {phase: Running, nodeRef: {name: ip-10-0-5-61}, conditions: [{type: UpToDate, status: "True", reason: UpToDate, lastTransitionTime: "2026-09-20T09:40:00Z"}]}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: pay-batch
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  managedFields:
  - {manager: kubectl-edit, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, time: "2026-09-18T14:03:00Z", fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:infrastructureRef": {"f:name": {}}}}}}}
spec:
  clusterName: pay
  replicas: 2
  rollout: {strategy: {type: OnDelete}}
  selector: {matchLabels: {pool: pay-batch}}
  template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-batch}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-batch-2}}}
status: {observedGeneration: 4, replicas: 2, upToDateReplicas: 1, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pay-batch-2bq4t
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay, cluster.x-k8s.io/deployment-name: pay-batch}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "1"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: pay-batch, controller: true}]
spec:
  clusterName: pay
  replicas: 1
  selector: {matchLabels: {pool: pay-batch}}
  template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-batch}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-batch-1}}}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pay-batch-x6zrn
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-09-18T14:03:10Z"
  labels: {cluster.x-k8s.io/cluster-name: pay, cluster.x-k8s.io/deployment-name: pay-batch}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "2"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: pay-batch, controller: true}]
spec:
  clusterName: pay
  replicas: 1
  selector: {matchLabels: {pool: pay-batch}}
  template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-batch}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-batch-2}}}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-batch-2bq4t-l8dkw
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pay-batch-2bq4t, controller: true}]
spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-batch-2bq4t-l8dkw}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-batch-2bq4t-l8dkw}}
status: {phase: Running, nodeRef: {name: ip-10-0-3-98}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-batch-x6zrn-5vhpc
  namespace: apps
  creationTimestamp: "2026-09-19T06:30:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pay-batch-x6zrn, controller: true}]
spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-batch-x6zrn-5vhpc}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-batch-x6zrn-5vhpc}}
status: {phase: Running, nodeRef: {name: ip-10-0-4-46}, conditions: []}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: pay-batch-1, namespace: apps}
spec: {template: {spec: {instanceType: m6i.large}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: pay-batch-2, namespace: apps}
spec: {template: {spec: {instanceType: m6i.xlarge}}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: pay-edge
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  managedFields:
  - {manager: kustomize-controller, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, time: "2026-09-20T10:29:58Z", fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:bootstrap": {"f:configRef": {"f:name": {}}}}}}}}
spec:
  clusterName: pay
  replicas: 2
  rollout: {strategy: {type: RollingUpdate}}
  selector: {matchLabels: {pool: pay-edge}}
  template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-edge-2}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-edge}}}
status: {observedGeneration: 3, replicas: 2, upToDateReplicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pay-edge-p9g2w
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay, cluster.x-k8s.io/deployment-name: pay-edge}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "1"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: pay-edge, controller: true}]
spec:
  clusterName: pay
  replicas: 2
  selector: {matchLabels: {pool: pay-edge}}
  template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-edge}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-edge}}}
status: {observedGeneration: 1, replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-edge-p9g2w-f4ksx
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pay-edge-p9g2w, controller: true}]
spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-edge-p9g2w-f4ksx}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-edge-p9g2w-f4ksx}}
status: {phase: Running, nodeRef: {name: ip-10-0-5-83}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-edge-p9g2w-n7qtb
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pay-edge-p9g2w, controller: true}]
spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-edge-p9g2w-n7qtb}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-edge-p9g2w-n7qtb}}
status: {phase: Running, nodeRef: {name: ip-10-0-3-31}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: pay-ledger
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  annotations: {cluster.x-k8s.io/paused: "until the audit is over"}
  managedFields:
  - {manager: kubectl-edit, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, time: "2026-09-15T16:20:00Z", fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:version": {}}}}}}
spec:
  clusterName: pay
  replicas: 2
  rollout: {strategy: {type: RollingUpdate}}
  selector: {matchLabels: {pool: pay-ledger}}
  template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-ledger}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-ledger}}}
status: {observedGeneration: 4, replicas: 2, upToDateReplicas: 0, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: pay-ledger-v3c8h
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay, cluster.x-k8s.io/deployment-name: pay-ledger}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "1"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: pay-ledger, controller: true}]
spec:
  clusterName: pay
  replicas: 2
  selector: {matchLabels: {pool: pay-ledger}}
  template: {spec: {clusterName: pay, version: v1.31.4, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: pay-ledger}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: pay-ledger}}}
status: {observedGeneration: 1, replicas: 2, readyReplicas: 2, availableReplicas: 2}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-ledger-v3c8h-j2mzd
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pay-ledger-v3c8h, controller: true}]
spec: {clusterName: pay, version: v1.31.4, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-ledger-v3c8h-j2mzd}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-ledger-v3c8h-j2mzd}}
status: {phase: Running, nodeRef: {name: ip-10-0-4-68}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: pay-ledger-v3c8h-r5xwk
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: pay}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: pay-ledger-v3c8h, controller: true}]
spec: {clusterName: pay, version: v1.31.4, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-ledger-v3c8h-r5xwk}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: pay-ledger-v3c8h-r5xwk}}
status: {phase: Running, nodeRef: {name: ip-10-0-5-16}, conditions: []}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: pay-burst, namespace: apps, generation: 2, resourceVersion: "7500", labels: {cluster.x-k8s.io/cluster-name: pay}}
spec: {clusterName: pay, replicas: 2, template: {spec: {clusterName: pay, version: v1.32.1, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: pay-burst}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: pay-burst}}}}
status: {observedGeneration: 2, replicas: 2, readyReplicas: 2, availableReplicas: 2, nodeRefs: [{name: ip-10-0-1-17}, {name: ip-10-0-2-40}]}
---
apiVersion: v1
kind: Node
metadata: {name: ip-10-0-1-17}
status: {nodeInfo: {kubeletVersion: v1.32.1}}
---
apiVersion: v1
kind: Node
metadata: {name: ip-10-0-2-40}
status: {nodeInfo: {kubeletVersion: v1.32.1}}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: old, namespace: apps, generation: 2, resourceVersion: "7100", deletionTimestamp: "2026-09-20T08:00:00Z", finalizers: [cluster.cluster.x-k8s.io]}
spec: {}
status: {observedGeneration: 2, phase: Provisioned}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: old-web
  namespace: apps
  generation: 4
  resourceVersion: "7200"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: old}
spec:
  clusterName: old
  replicas: 1
  rollout: {strategy: {type: RollingUpdate}}
  selector: {matchLabels: {pool: old-web}}
  template: {spec: {clusterName: old, version: v1.30.9, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: old-web}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: old-web}}}
status: {observedGeneration: 4, replicas: 1, upToDateReplicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: old-web-s8n4b
  namespace: apps
  generation: 1
  resourceVersion: "7300"
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: old, cluster.x-k8s.io/deployment-name: old-web}
  annotations: {machinedeployment.clusters.x-k8s.io/revision: "1"}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: old-web, controller: true}]
spec:
  clusterName: old
  replicas: 1
  selector: {matchLabels: {pool: old-web}}
  template: {spec: {clusterName: old, version: v1.30.9, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: old-web}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: old-web}}}
status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata:
  name: old-web-s8n4b-g6lpq
  namespace: apps
  creationTimestamp: "2026-03-01T08:00:00Z"
  labels: {cluster.x-k8s.io/cluster-name: old}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: old-web-s8n4b, controller: true}]
spec: {clusterName: old, version: v1.30.9, bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: old-web-s8n4b-g6lpq}}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachine, name: old-web-s8n4b-g6lpq}}
status: {phase: Running, nodeRef: {name: ip-10-0-3-53}, conditions: []}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: shop-cp-r4t7k, namespace: apps}
spec: {clusterConfiguration: {certificatesDir: /etc/pki, featureGates: {ControlPlaneKubeletLocalMode: true}}, joinConfiguration: {controlPlane: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata: {name: shop-cp-r4t7k, namespace: apps, annotations: {cluster.x-k8s.io/cloned-from-name: shop-cp, cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: shop-cp-8xq2m, namespace: apps}
spec: {clusterConfiguration: {certificatesDir: /etc/pki, featureGates: {ControlPlaneKubeletLocalMode: true}}, joinConfiguration: {controlPlane: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata: {name: shop-cp-8xq2m, namespace: apps, annotations: {cluster.x-k8s.io/cloned-from-name: shop-cp, cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: shop-cp-zl5vd, namespace: apps}
spec: {clusterConfiguration: {certificatesDir: /etc/pki, featureGates: {ControlPlaneKubeletLocalMode: true}}, joinConfiguration: {controlPlane: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata: {name: shop-cp-zl5vd, namespace: apps, annotations: {cluster.x-k8s.io/cloned-from-name: shop-cp, cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfig
metadata: {name: pay-cp-k3s9x, namespace: apps}
spec: {clusterConfiguration: {certificatesDir: /etc/pki, featureGates: {ControlPlaneKubeletLocalMode: true}}, joinConfiguration: {controlPlane: {}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata: {name: pay-cp-k3s9x, namespace: apps, annotations: {cluster.x-k8s.io/cloned-from-name: pay-cp, cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io}}
