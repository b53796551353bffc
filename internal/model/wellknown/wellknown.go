// Package wellknown has one constant for each API group, API version, label and annotation of another
// project that several of our packages use. It imports none of ours, so any package can use it.
package wellknown

// These are the API groups of Cluster API.
const (
	ClusterAPIGroup     = "cluster.x-k8s.io"
	BootstrapGroup      = "bootstrap.cluster.x-k8s.io"
	ClusterctlGroup     = "clusterctl.cluster.x-k8s.io"
	ControlPlaneGroup   = "controlplane.cluster.x-k8s.io"
	InfrastructureGroup = "infrastructure.cluster.x-k8s.io"
	RuntimeGroup        = "runtime.cluster.x-k8s.io"
)

// These are the API groups of Flux and Argo CD.
const (
	ArgoGroup          = "argoproj.io"
	FluxHelmGroup      = "helm.toolkit.fluxcd.io"
	FluxKustomizeGroup = "kustomize.toolkit.fluxcd.io"
	FluxOperatorGroup  = "fluxcd.controlplane.io"
	FluxSourceGroup    = "source.toolkit.fluxcd.io"
)

// These are the API groups of other projects.
const (
	AgentInstallGroup        = "agent-install.openshift.io"
	APIExtensionsGroup       = "apiextensions.k8s.io"
	ExternalSecretsGroup     = "external-secrets.io"
	HiveGroup                = "hive.openshift.io"
	HyperShiftGroup          = "hypershift.openshift.io"
	K0rdentGroup             = "k0rdent.mirantis.com"
	KarpenterGroup           = "karpenter.sh"
	KroGroup                 = "kro.run"
	MachineConfigGroup       = "machineconfiguration.openshift.io"
	Metal3Group              = "metal3.io"
	Metal3IPAMGroup          = "ipam.metal3.io"
	OCMAppsGroup             = "apps.open-cluster-management.io"
	OCMClusterGroup          = "cluster.open-cluster-management.io"
	OCMPolicyGroup           = "policy.open-cluster-management.io"
	OCMWorkGroup             = "work.open-cluster-management.io"
	OLMGroup                 = "operators.coreos.com"
	OpenShiftProjectGroup    = "project.openshift.io"
	RancherProvisioningGroup = "provisioning.cattle.io"
	RancherRKEGroup          = "rke.cattle.io"
	SealedSecretsGroup       = "bitnami.com"
	TurtlesGroup             = "turtles-capi.cattle.io"
)

// These are values of apiVersion.
const (
	ArgoV1Alpha1               = "argoproj.io/v1alpha1"
	ClusterAPIOperatorV1Alpha2 = "operator.cluster.x-k8s.io/v1alpha2"
	ClusterAPIV1Beta1          = "cluster.x-k8s.io/v1beta1"
	ClusterAPIV1Beta2          = "cluster.x-k8s.io/v1beta2"
	ControlPlaneV1Beta2        = "controlplane.cluster.x-k8s.io/v1beta2"
	HyperShiftV1Beta1          = "hypershift.openshift.io/v1beta1"
	InfrastructureV1Beta1      = "infrastructure.cluster.x-k8s.io/v1beta1"
	InfrastructureV1Beta2      = "infrastructure.cluster.x-k8s.io/v1beta2"
)

// ClusterCRD is the name of the CRD of Cluster API's Cluster.
const ClusterCRD = "clusters.cluster.x-k8s.io"

// These are the labels of Cluster API.
const (
	ClusterNameLabel            = "cluster.x-k8s.io/cluster-name"
	MachineDeploymentNameLabel  = "cluster.x-k8s.io/deployment-name"
	MachinePoolNameLabel        = "cluster.x-k8s.io/pool-name"
	MachineSetNameLabel         = "cluster.x-k8s.io/set-name"
	ProviderLabel               = "cluster.x-k8s.io/provider"
	TopologyDeploymentNameLabel = "topology.cluster.x-k8s.io/deployment-name"
	TopologyOwnedLabel          = "topology.cluster.x-k8s.io/owned"
	TopologyPoolNameLabel       = "topology.cluster.x-k8s.io/pool-name"
)

// These are the annotations of Cluster API and HyperShift.
const (
	AutoscalerMaxSizeAnnotation   = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size"
	AutoscalerMinSizeAnnotation   = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size"
	ClonedFromNameAnnotation      = "cluster.x-k8s.io/cloned-from-name"
	ConversionDataAnnotation      = "cluster.x-k8s.io/conversion-data"
	DeferUpgradeAnnotation        = "topology.cluster.x-k8s.io/defer-upgrade"
	HoldUpgradeSequenceAnnotation = "topology.cluster.x-k8s.io/hold-upgrade-sequence"
	NodePoolAnnotation            = "hypershift.openshift.io/nodePool" // on every child of a pool: "namespace/name"
	PausedAnnotation              = "cluster.x-k8s.io/paused"
	SkipPreflightChecksAnnotation = "machineset.cluster.x-k8s.io/skip-preflight-checks"
	SkipRemediationAnnotation     = "cluster.x-k8s.io/skip-remediation"
	UpgradeConcurrencyAnnotation  = "topology.cluster.x-k8s.io/upgrade-concurrency"
)

// These are the annotations and finalizers of Argo CD, Flux and Helm.
const (
	ArgoHookAnnotation        = "argocd.argoproj.io/hook"
	ArgoResourcesFinalizer    = "resources-finalizer.argocd.argoproj.io"
	ArgoSyncOptionsAnnotation = "argocd.argoproj.io/sync-options"
	ArgoSyncWaveAnnotation    = "argocd.argoproj.io/sync-wave"
	ArgoTrackingIDAnnotation  = "argocd.argoproj.io/tracking-id"
	FluxForceAnnotation       = "kustomize.toolkit.fluxcd.io/force"
	HelmHookAnnotation        = "helm.sh/hook"
)

// These are the recommended labels of Kubernetes.
const (
	AppManagedByLabel = "app.kubernetes.io/managed-by"
	AppNameLabel      = "app.kubernetes.io/name"
	AppVersionLabel   = "app.kubernetes.io/version"
)
