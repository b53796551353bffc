package cluster

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// Resource is a kind that a command reads from clusters. Both the requests and the RBAC roles are made
// from the tables in this file. Evidence names the note that a report gets if the kind is unreadable.
type Resource struct {
	Group string
	// Version is "" where discovery chooses one.
	Version string
	// Prefer is the version that discovery chooses if the cluster serves it.
	Prefer string
	// Name is the plural that the API uses, "*" for every kind of the group whose name passes Matches.
	Name, Kind string
	// Matches selects kinds when Name is "*".
	Matches func(kind string) bool
	// Suffices limits a list to the object of this name. If empty, all are listed.
	Suffices string
	// Labels is a selector that limits a list, "" for all objects.
	Labels string
	// ClusterScoped kinds have no namespace.
	ClusterScoped bool
	// Metadata requests only metadata, so that no content is transferred.
	Metadata bool
	// Primary kinds are essential: the command fails if it cannot list them.
	Primary bool
	// Optional kinds need not be installed; then there are no such objects.
	Optional bool
	// Get and List are the verbs that the commands use.
	Get, List bool
	// Evidence is the id of the "not evaluated" note that results if the kind cannot be read.
	Evidence string

	// ofClusters is true if Labels selects every object of some Clusters.
	ofClusters bool
	// fields is the field selector of one request.
	fields string
}

// OfClusters limits a list to the objects of the named Clusters, by Cluster API's cluster-name label.
// The result counts as complete, so it may be used only for those Clusters.
func (r Resource) OfClusters(names []string) Resource {
	const maxNames = 100 // a selector is part of a URL
	names = lists.SortedUnique(names)
	labelled, err := labels.NewRequirement(wellknown.ClusterAPIGroup+"/cluster-name", selection.In, names)
	if err == nil && len(names) <= maxNames && !slices.Contains(names, "") {
		r.Labels, r.ofClusters = labelled.String(), true
	}
	return r
}

// GroupKind returns the group and kind of the resource.
func (r Resource) GroupKind() model.GroupKind { return model.GroupKind{Group: r.Group, Kind: r.Kind} }

// String names the resource as errors of the API do: "nodepools.hypershift.openshift.io".
func (r Resource) String() string {
	if r.Group == "" {
		return r.Name
	}
	return r.Name + "." + r.Group
}

// The resources that explain reads.
var (
	// hyperShiftPoolResources are in the namespace of the NodePools.
	hyperShiftPoolResources = []Resource{
		{Group: wellknown.HyperShiftGroup, Name: "nodepools", Kind: "NodePool", List: true, Primary: true},
		{Group: wellknown.HyperShiftGroup, Name: "hostedclusters", Kind: "HostedCluster", List: true, Evidence: "hosted-cluster"},
	}
	// clusterPoolResources are in the namespaces of Cluster API's Clusters.
	clusterPoolResources = []Resource{
		{Group: wellknown.ClusterAPIGroup, Name: "clusters", Kind: "Cluster", List: true, Optional: true, Evidence: "pool-cluster"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinepools", Kind: "MachinePool", List: true, Optional: true, Evidence: "machine-pools"},
		{Group: wellknown.ControlPlaneGroup, Name: "*", Matches: kinds.NamedLikeControlPlane, List: true, Optional: true, Evidence: "control-planes"},
	}
	// machineSourceResources are the configurations, templates and controllers from which machines were
	// made.
	machineSourceResources = []Resource{
		bootstrapConfig("KubeadmConfig"), bootstrapConfig("RKE2Config"), bootstrapConfig("KThreesConfig"),
		bootstrapConfig("K0sControllerConfig"), bootstrapConfig("K0sWorkerConfig"), bootstrapConfig("EKSConfig"), bootstrapConfig("NodeadmConfig"),
		// A TalosConfig holds credentials, so no role may list them.
		{Group: wellknown.BootstrapGroup, Name: "talosconfigs", Kind: "TalosConfig", Get: true, Evidence: "pool-machines"},
		{Group: wellknown.BootstrapGroup, Name: "kubeadmconfigtemplates", Kind: "KubeadmConfigTemplate", Get: true, Evidence: "pool-machines"},
		{Group: wellknown.InfrastructureGroup, Name: "*", Matches: func(string) bool { return true }, Get: true, List: true, Evidence: "pool-machines"},
		{Group: supervisorGroup, Name: "*", Matches: func(string) bool { return true }, Get: true, List: true, Evidence: "pool-machines"},
		{Group: kinds.AgentProvider, Name: "*", Matches: func(string) bool { return true }, Get: true, List: true, Optional: true, Evidence: "pool-machines"},
		{Group: "apps", Name: "deployments", Kind: "Deployment", Get: true, Evidence: "controllers"},
		{Group: wellknown.ClusterctlGroup, Name: "providers", Kind: "Provider", List: true, Optional: true, Evidence: "controllers"},
	}
	// diagnosticResources are listed only in the namespaces of pools that are not Healthy.
	diagnosticResources = []Resource{
		{Version: "v1", Name: "events", Kind: "Event", List: true, Evidence: "pool-machines"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinehealthchecks", Kind: "MachineHealthCheck", List: true, Optional: true, Evidence: "pool-machines"},
		{Group: wellknown.ControlPlaneGroup, Name: "*", Matches: kinds.NamedLikeControlPlane, Get: true, Evidence: "control-planes"},
		{Group: wellknown.ClusterAPIGroup, Name: "clusterclasses", Kind: "ClusterClass", Get: true, Evidence: "pool-machines"},
	}
	// controlPlaneResources are in HyperShift's control-plane namespaces.
	controlPlaneResources = []Resource{
		{Group: wellknown.HyperShiftGroup, Name: "hostedcontrolplanes", Kind: "HostedControlPlane", List: true, Evidence: "hosted-cluster"},
		{Group: wellknown.HyperShiftGroup, Name: "ignitionpayloads", Kind: "IgnitionPayload", List: true, Optional: true, Evidence: "payloads"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinedeployments", Kind: "MachineDeployment", List: true, Evidence: "workload"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinesets", Kind: "MachineSet", List: true, Evidence: "workload"},
		{Group: wellknown.ClusterAPIGroup, Name: "machines", Kind: "Machine", List: true, Evidence: "machines"},
	}
	// secretResource is listed as metadata, although RBAC cannot grant access to metadata alone.
	secretResource = Resource{Version: "v1", Name: "secrets", Kind: "Secret", List: true, Get: true, Metadata: true, Evidence: "secrets"}
	// configMapResource is read with --payloads, for trust bundles.
	configMapResource = Resource{Version: "v1", Name: "configmaps", Kind: "ConfigMap", Get: true, Evidence: "payloads"}
)

// supervisorGroup has the infrastructure of vSphere's supervisor mode.
const supervisorGroup = "vmware." + wellknown.InfrastructureGroup

func bootstrapConfig(kind string) Resource {
	return Resource{Group: wellknown.BootstrapGroup, Name: strings.ToLower(kind) + "s", Kind: kind, Get: true, List: true, Evidence: "pool-machines"}
}

// PoolResources returns NodePools and HostedClusters.
func PoolResources() []Resource { return append([]Resource{}, hyperShiftPoolResources...) }

// ResourcesOfClusterPools returns Clusters, MachinePools and control planes.
func ResourcesOfClusterPools() []Resource { return append([]Resource{}, clusterPoolResources...) }

// NamesOfClusters returns HostedClusters and Clusters as metadata, for dividing pools among shards.
func NamesOfClusters() []Resource {
	return readableIfInstalled(slices.Concat(hyperShiftPoolResources, clusterPoolResources), true, "HostedCluster", "Cluster")
}

// PoolNames returns all kinds of pools, for dividing them among shards. The empty kind selects the
// control planes.
func PoolNames() []Resource {
	return readableIfInstalled(slices.Concat(hyperShiftPoolResources, controlPlaneResources, clusterPoolResources), false, "NodePool", "MachineDeployment", "MachinePool", "")
}

// readableIfInstalled selects kinds, and marks them so that a forbidden list is an error.
func readableIfInstalled(list []Resource, metadataOnly bool, kinds ...string) []Resource {
	var out []Resource
	for _, r := range list {
		if r.List && slices.Contains(kinds, r.Kind) {
			r.Metadata, r.Primary, r.Optional = metadataOnly, true, true
			out = append(out, r)
		}
	}
	return out
}

// WorkerResources returns MachineDeployments, MachineSets and Machines.
func WorkerResources() []Resource {
	return slices.DeleteFunc(ControlPlaneResources(), func(r Resource) bool { return r.Group != wellknown.ClusterAPIGroup })
}

// ControlPlaneResources returns the kinds in HyperShift's control-plane namespaces.
func ControlPlaneResources() []Resource { return append([]Resource{}, controlPlaneResources...) }

// SecretResource returns Secrets, which are listed as metadata only.
func SecretResource() Resource { return secretResource }

// ConfigMapResource returns ConfigMaps, which are read one by one.
func ConfigMapResource() Resource { return configMapResource }

// ExplainResources is everything that `explain` reads.
func ExplainResources() []Resource {
	return slices.Concat(hyperShiftPoolResources, controlPlaneResources, []Resource{secretResource, configMapResource}, clusterPoolResources, machineSourceResources,
		diagnosticResources, linkedResources(), addressPoolResources)
}

// addressPoolResources tell whether an IPAddressClaim waits because its pool is full.
var addressPoolResources = []Resource{
	{Group: "ipam." + wellknown.ClusterAPIGroup, Name: "inclusterippools", Kind: "InClusterIPPool", Get: true, Optional: true, Evidence: "pool-machines"},
	{Group: "ipam." + wellknown.ClusterAPIGroup, Name: "globalinclusterippools", Kind: "GlobalInClusterIPPool", Get: true, Optional: true, ClusterScoped: true, Evidence: "pool-machines"},
}

// linkedResources returns the objects behind infrastructure machines that are in another API group.
func linkedResources() []Resource {
	var out []Resource
	for _, l := range provider.Links() {
		if group, kind := l.Target(); group != wellknown.InfrastructureGroup {
			out = append(out, Resource{Group: group, Name: strings.ToLower(kind) + "s", Kind: kind, Get: !l.Owned, List: true, Optional: true, Evidence: "pool-machines"})
		}
	}
	return out
}

// TemplateEvidence is the id of the "not evaluated" note about a referenced object that could not be
// read.
const TemplateEvidence = "template-missing"

// TopologyResources are the kinds that a check of Clusters compares with.
func TopologyResources() []Resource {
	return []Resource{
		{Group: wellknown.ClusterAPIGroup, Name: "clusters", Kind: "Cluster", List: true, Primary: true},
		{Group: wellknown.ClusterAPIGroup, Name: "clusterclasses", Kind: "ClusterClass", List: true, Evidence: "class-kubernetes-versions"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinedeployments", Kind: "MachineDeployment", List: true, Evidence: "running-worker-version"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinepools", Kind: "MachinePool", List: true, Optional: true, Evidence: "running-worker-version"},
		{Group: wellknown.ClusterAPIGroup, Name: "machines", Kind: "Machine", List: true, Evidence: "cluster-stability"},
		{Group: wellknown.ClusterAPIGroup, Name: "machinesets", Kind: "MachineSet", List: true, Optional: true, Evidence: "machine-sets"},
		anyKindOf(wellknown.InfrastructureGroup), anyKindOf(wellknown.BootstrapGroup), anyKindOf(wellknown.ControlPlaneGroup), anyKindOf(supervisorGroup),
		{Version: "v1", Name: "nodes", Kind: "Node", List: true, ClusterScoped: true, Evidence: "machine-pool-kubelets"},
		{
			Group: wellknown.APIExtensionsGroup, Version: "v1", Name: "customresourcedefinitions", Kind: "CustomResourceDefinition",
			Suffices: wellknown.ClusterCRD, List: true, ClusterScoped: true, Evidence: "crd-serves-pin",
		},
		{Group: wellknown.RuntimeGroup, Name: "extensionconfigs", Kind: "ExtensionConfig", List: true, ClusterScoped: true, Optional: true, Evidence: "upgrade-plan-extension"},
		{Group: wellknown.ControlPlaneGroup, Name: "*", Matches: kinds.NamedLikeControlPlane, List: true, Optional: true, Evidence: "control-plane-version"},
		infraResource("azuremanagedcontrolplanes", "AzureManagedControlPlane"),
		infraResource("azureasomanagedcontrolplanes", "AzureASOManagedControlPlane"),
		infraResource("gcpmanagedcontrolplanes", "GCPManagedControlPlane"),
		infraResource("ocimanagedcontrolplanes", "OCIManagedControlPlane"),
		infraResource("terraformclusters", "TerraformCluster"),
		infraResource("terraformmachinepools", "TerraformMachinePool"),
		infraResource("terraformmachinepooltemplates", "TerraformMachinePoolTemplate"),
	}
}

// anyKindOf covers the templates of all providers in a group, which are read one by one.
func anyKindOf(group string) Resource {
	return Resource{Group: group, Name: "*", Matches: func(string) bool { return true }, Get: true, Evidence: TemplateEvidence}
}

func infraResource(name, kind string) Resource {
	noteID := "control-plane-version"
	if !kinds.NamedLikeControlPlane(kind) {
		noteID = "running-worker-version"
	}
	return Resource{Group: wellknown.InfrastructureGroup, Name: name, Kind: kind, List: true, Optional: true, Evidence: noteID}
}

// NodePoolResources are the kinds that a check of NodePools compares with: no Secrets among them.
func NodePoolResources() []Resource {
	out := lists.Filter(slices.Concat(hyperShiftPoolResources, controlPlaneResources), func(r Resource) bool {
		return r.Kind != "Machine" && r.Kind != "HostedControlPlane"
	})
	return append(out, Resource{Version: "v1", Name: "configmaps", Kind: "ConfigMap", List: true, Evidence: "release-version"})
}

// CheckResources is everything that `check --base live` reads.
func CheckResources() []Resource {
	return slices.Concat(TopologyResources(), NodePoolResources(), []Resource{definitionResource}, controllerResources, deliveryResources, inputResources, prunedResources,
		capacityResources, drainResources, []Resource{agentTemplates}, auxiliaryResources)
}

// auxiliaryResources are read one by one if the input has them. The other auxiliary kinds are in the groups of
// providers and controllers.
var auxiliaryResources = []Resource{
	{Group: wellknown.ClusterAPIGroup, Name: "machinehealthchecks", Kind: "MachineHealthCheck", Get: true, Evidence: evidence.OptionalRead},
	{Group: wellknown.ClusterAPIGroup, Name: "machinedrainrules", Kind: "MachineDrainRule", Get: true, Evidence: evidence.OptionalRead},
	{Group: "ipam." + wellknown.ClusterAPIGroup, Name: "*", Matches: func(string) bool { return true }, Get: true, Evidence: evidence.OptionalRead},
}

// agentTemplates are the only machine templates of NodePools outside the infrastructure group.
var agentTemplates = Resource{Group: kinds.AgentProvider, Name: "agentmachinetemplates", Kind: "AgentMachineTemplate", Get: true, Optional: true, Evidence: "workload"}

// drainResources are read only with --workload.
var drainResources = []Resource{
	{Group: wellknown.ClusterAPIGroup, Name: "machinedrainrules", Kind: "MachineDrainRule", List: true, Optional: true, Evidence: "workload-cluster"},
}

// deliveryResources show what Flux and Argo CD have applied, and so what they would prune.
var deliveryResources = []Resource{
	{Group: wellknown.FluxKustomizeGroup, Name: "kustomizations", Kind: "Kustomization", List: true, Evidence: "inventory"},
	{Group: wellknown.FluxHelmGroup, Name: "helmreleases", Kind: "HelmRelease", List: true, Evidence: "inventory"},
	{Group: wellknown.ArgoGroup, Name: "applications", Kind: "Application", List: true, Evidence: "inventory"},
	{Group: wellknown.ArgoGroup, Name: "applicationsets", Kind: "ApplicationSet", List: true, Evidence: "inventory"},
}

// inputResources are read one by one, if pools depend on them or they would be pruned.
var inputResources = []Resource{
	{Version: "v1", Name: "namespaces", Kind: "Namespace", Get: true, ClusterScoped: true, Evidence: "inventory"},
	{Group: wellknown.OpenShiftProjectGroup, Name: "projects", Kind: "Project", Get: true, ClusterScoped: true, Evidence: "inventory"},
	{Group: wellknown.Metal3Group, Name: "baremetalhosts", Kind: "BareMetalHost", Get: true, Evidence: TemplateEvidence},
	{Group: wellknown.AgentInstallGroup, Name: "agents", Kind: "Agent", Get: true, Evidence: TemplateEvidence},
	{Group: wellknown.SealedSecretsGroup, Name: "sealedsecrets", Kind: "SealedSecret", Get: true, Evidence: TemplateEvidence},
	{Group: wellknown.ExternalSecretsGroup, Name: "externalsecrets", Kind: "ExternalSecret", Get: true, Evidence: TemplateEvidence},
}

// capacityResources show whether a rollout has a spare host and address.
var capacityResources = []Resource{
	{Group: wellknown.Metal3Group, Name: "baremetalhosts", Kind: "BareMetalHost", List: true, Evidence: capacity.NoteID},
	{Group: wellknown.InfrastructureGroup, Name: "hetznerbaremetalhosts", Kind: "HetznerBareMetalHost", List: true, Evidence: capacity.NoteID},
	{Group: wellknown.InfrastructureGroup, Name: "metal3datatemplates", Kind: "Metal3DataTemplate", List: true, Evidence: capacity.NoteID},
	{Group: wellknown.Metal3IPAMGroup, Name: "ippools", Kind: "IPPool", List: true, Evidence: capacity.NoteID},
	{Group: "ipam." + wellknown.ClusterAPIGroup, Name: "inclusterippools", Kind: "InClusterIPPool", Get: true, List: true, Evidence: capacity.NoteID},
	{Group: "ipam." + wellknown.ClusterAPIGroup, Name: "globalinclusterippools", Kind: "GlobalInClusterIPPool", Get: true, List: true, ClusterScoped: true, Evidence: capacity.NoteID},
}

// controllerResources install controllers. Those of the input are read, to see a version change.
var controllerResources = []Resource{
	{Group: "apps", Name: "deployments", Kind: "Deployment", Get: true, Evidence: "controllers"},
	{Group: "operator." + wellknown.ClusterAPIGroup, Name: "*", Matches: func(string) bool { return true }, Get: true, Evidence: "controllers"},
	{Group: wellknown.ClusterctlGroup, Name: "providers", Kind: "Provider", Get: true, Evidence: "controllers"},
	{Group: wellknown.TurtlesGroup, Name: "capiproviders", Kind: "CAPIProvider", Get: true, Evidence: "controllers"},
	{Group: wellknown.OLMGroup, Name: "subscriptions", Kind: "Subscription", Get: true, Evidence: "controllers"},
	{Group: wellknown.K0rdentGroup, Name: "managements", Kind: "Management", Get: true, ClusterScoped: true, Evidence: "controllers"},
}
