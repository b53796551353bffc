apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rollout-pin.flux-system.clusters
rules:
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - clusters
  - clusterclasses
  - machinedeployments
  - machinepools
  - machines
  - machinesets
  verbs:
  - list
- apiGroups:
  - infrastructure.cluster.x-k8s.io
  resources:
  - '*'
  verbs:
  - get
- apiGroups:
  - bootstrap.cluster.x-k8s.io
  resources:
  - '*'
  verbs:
  - get
- apiGroups:
  - controlplane.cluster.x-k8s.io
  resources:
  - '*'
  verbs:
  - get
- apiGroups:
  - vmware.infrastructure.cluster.x-k8s.io
  resources:
  - '*'
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - nodes
  - configmaps
  verbs:
  - list
- apiGroups:
  - apiextensions.k8s.io
  resourceNames:
  - clusters.cluster.x-k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
- apiGroups:
  - runtime.cluster.x-k8s.io
  resources:
  - extensionconfigs
  verbs:
  - list
- apiGroups:
  - controlplane.cluster.x-k8s.io
  resources:
  - '*'
  verbs:
  - list
- apiGroups:
  - infrastructure.cluster.x-k8s.io
  resources:
  - azuremanagedcontrolplanes
  - azureasomanagedcontrolplanes
  - gcpmanagedcontrolplanes
  - ocimanagedcontrolplanes
  - terraformclusters
  - terraformmachinepools
  - terraformmachinepooltemplates
  - metal3datatemplates
  verbs:
  - list
- apiGroups:
  - hypershift.openshift.io
  resources:
  - nodepools
  - hostedclusters
  - ignitionpayloads
  verbs:
  - list
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - get
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - get
- apiGroups:
  - operator.cluster.x-k8s.io
  resources:
  - '*'
  verbs:
  - get
- apiGroups:
  - clusterctl.cluster.x-k8s.io
  resources:
  - providers
  verbs:
  - get
- apiGroups:
  - turtles-capi.cattle.io
  resources:
  - capiproviders
  verbs:
  - get
- apiGroups:
  - operators.coreos.com
  resources:
  - subscriptions
  verbs:
  - get
- apiGroups:
  - k0rdent.mirantis.com
  resources:
  - managements
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - project.openshift.io
  resources:
  - projects
  verbs:
  - get
- apiGroups:
  - metal3.io
  resources:
  - baremetalhosts
  verbs:
  - get
- apiGroups:
  - agent-install.openshift.io
  resources:
  - agents
  verbs:
  - get
- apiGroups:
  - bitnami.com
  resources:
  - sealedsecrets
  verbs:
  - get
- apiGroups:
  - external-secrets.io
  resources:
  - externalsecrets
  verbs:
  - get
- apiGroups:
  - cluster.x-k8s.io
  resources:
  - clusters
  - machinedeployments
  - machinepools
  - machinesets
  - machines
  verbs:
  - get
- apiGroups:
  - hypershift.openshift.io
  resources:
  - nodepools
  - hostedclusters
  verbs:
  - get
- apiGroups:
  - metal3.io
  resources:
  - baremetalhosts
  verbs:
  - list
- apiGroups:
  - ipam.metal3.io
  resources:
  - ippools
  verbs:
  - list
- apiGroups:
  - ipam.cluster.x-k8s.io
  resources:
  - inclusterippools
  - globalinclusterippools
  verbs:
  - get
  - list
- apiGroups:
  - capi-provider.agent-install.openshift.io
  resources:
  - agentmachinetemplates
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - helm.toolkit.fluxcd.io
  resources:
  - helmreleases
  verbs:
  - get
- apiGroups:
  - kustomize.toolkit.fluxcd.io
  resources:
  - kustomizations
  verbs:
  - get
- apiGroups:
  - source.toolkit.fluxcd.io
  resources:
  - gitrepositories
  - ocirepositories
  - buckets
  - externalartifacts
  - helmrepositories
  - helmcharts
  verbs:
  - get
