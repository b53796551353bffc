package manifest

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// These are the kinds that rendering a repository depends on.
var (
	Kustomization     = model.GroupKind{Group: wellknown.FluxKustomizeGroup, Kind: "Kustomization"}
	HelmRelease       = model.GroupKind{Group: wellknown.FluxHelmGroup, Kind: "HelmRelease"}
	Application       = model.GroupKind{Group: wellknown.ArgoGroup, Kind: "Application"}
	ApplicationSet    = model.GroupKind{Group: wellknown.ArgoGroup, Kind: "ApplicationSet"}
	FluxInstance      = model.GroupKind{Group: wellknown.FluxOperatorGroup, Kind: "FluxInstance"}
	GitRepo           = model.GroupKind{Group: "fleet.cattle.io", Kind: "GitRepo"}
	KappApp           = model.GroupKind{Group: "kappctrl.k14s.io", Kind: "App"}
	PackageInstall    = model.GroupKind{Group: "packaging.carvel.dev", Kind: "PackageInstall"}
	ArtifactGenerator = model.GroupKind{Group: "source.extensions.fluxcd.io", Kind: "ArtifactGenerator"}
	ClusterDeployment = model.GroupKind{Group: wellknown.K0rdentGroup, Kind: "ClusterDeployment"}
	ClusterTemplate   = model.GroupKind{Group: wellknown.K0rdentGroup, Kind: "ClusterTemplate"}
	ConfigMap         = model.GroupKind{Kind: "ConfigMap"}
	Secret            = model.GroupKind{Kind: "Secret"}
	Namespace         = model.GroupKind{Kind: "Namespace"}
	Project           = model.GroupKind{Group: wellknown.OpenShiftProjectGroup, Kind: "Project"}
	HostedCluster     = model.GroupKind{Group: wellknown.HyperShiftGroup, Kind: "HostedCluster"}
)

// Release is the synthetic kind of a Helm release that the setting "releases" declares. No file has
// one.
var Release = model.GroupKind{Group: "settings.rollout-pin.dev", Kind: "Release"}

// ApprovalLabel marks the ConfigMaps that `approve` writes. Its value is the version of the format.
const ApprovalLabel = "rollout-pin.dev/approval"

// IsApproval reports whether an object has the label of approvals. Whatever leaves approvals out of a
// digest must agree on this, or writing an approval would change the digest that it approves.
func IsApproval(o *model.Object) bool {
	_, labelled := o.Label(ApprovalLabel)
	return labelled
}

// unitKinds define units: sets of objects that a controller renders and applies as a whole. Only the
// first six can be rendered here.
var unitKinds = []model.GroupKind{
	Kustomization, HelmRelease, Application, ApplicationSet, FluxInstance, ClusterDeployment, GitRepo, KappApp, PackageInstall,
	{Group: "application.giantswarm.io", Kind: "App"},
	{Group: "fleet.cattle.io", Kind: "HelmOp"},
	{Group: wellknown.FluxOperatorGroup, Kind: "ResourceSet"},
	{Group: "helm.cattle.io", Kind: "HelmChart"},
	{Group: wellknown.RancherProvisioningGroup, Kind: "Cluster"},
}

// DefinesUnit reports whether objects of the kind deliver other objects.
func DefinesUnit(gk model.GroupKind) bool {
	return slices.Contains(unitKinds, gk) || IsWrapper(gk) || gk == Release
}

// IsUnit reports whether an object is a unit. A wrapper, such as a ManifestWork, is one only if it
// embeds objects of Cluster API or HyperShift, or units, their sources or their values.
func IsUnit(o *model.Object) bool {
	if IsWrapper(o.GroupKind()) {
		carried, ok := Unwrap(o)
		return !ok || len(carried) > 0
	}
	return DefinesUnit(o.GroupKind())
}

// IsNamespace reports whether deleting an object of the kind deletes the namespace of its name.
func IsNamespace(gk model.GroupKind) bool { return gk == Namespace || gk == Project }

// CanDeleteNamespace is false for the namespaces whose deletion the API server's admission plugin
// NamespaceLifecycle refuses. The built-in kube-node-lease is not among them.
func CanDeleteNamespace(name string) bool {
	return name != "default" && name != "kube-system" && name != "kube-public"
}

// IsDeletableNamespace reports whether deleting an object deletes a namespace with all its content.
func IsDeletableNamespace(ref model.Reference) bool {
	return IsNamespace(ref.GroupKind) && CanDeleteNamespace(ref.Name)
}

// SecretTemplate is the part of a SealedSecret or ExternalSecret that has the shape of its Secret.
func SecretTemplate(o *model.Object) model.Value {
	return cmp.Or(o.Find("spec", "target", "template"), o.Find("spec", "template"))
}

// SecretMetadata has the labels and annotations of a Secret, or of the one that a controller makes
// of an object. It is absent for any other object.
func SecretMetadata(o *model.Object) model.Value {
	switch gk := o.GroupKind(); {
	case gk == Secret:
		return o.Find("metadata")
	case !kinds.MakesSecret(gk):
		return model.Value{}
	case gk.Kind == "ExternalSecret" && !SecretTemplate(o).Exists():
		return o.Find("metadata") // Without a template, the operator copies the object's own.
	}
	return SecretTemplate(o).Find("metadata")
}

// Content is a set of the categories of objects that a file or unit may hold. It decides what is
// rendered first, but never whether a changed unit is rendered.
type Content uint8

// The categories of objects.
const (
	// Definitions are units and their sources, such as a GitRepository.
	Definitions Content = 1 << iota
	// ConfigMapsAndSecrets also covers the objects from which a controller creates Secrets.
	ConfigMapsAndSecrets
	// Clusters are objects of the kind Cluster.
	Clusters
	// Machines are the other kinds of Cluster API and HyperShift.
	Machines
)

// Has reports whether c has any of the categories.
func (c Content) Has(categories Content) bool { return c&categories != 0 }

// ContentOf classifies a kind.
func ContentOf(gk model.GroupKind) Content {
	switch {
	case DefinesUnit(gk), gk.Group == wellknown.FluxSourceGroup, gk == ArtifactGenerator:
		return Definitions
	case gk == ClusterTemplate:
		// It is both the source of a ClusterDeployment and a description of machines.
		return Definitions | Machines
	case gk == ConfigMap, gk == Secret, kinds.MakesSecret(gk):
		return ConfigMapsAndSecrets
	case gk == model.ClusterKind:
		return Clusters
	case kinds.DescribesMachines(gk), kinds.RoleOf(gk) == kinds.Product:
		return Machines
	}
	return 0
}

var kindField = regexp.MustCompile(`kind["']?:\s*["']?(\w*)`)

// definitionAPIs are in the apiVersion of every unit and source.
var definitionAPIs = words.New(append(lists.Map(unitKinds, func(gk model.GroupKind) string { return gk.Group + "/v" }), wellknown.FluxSourceGroup, ArtifactGenerator.Group)...)

// ContentMentionedIn classifies a text that is not YAML, such as a template, by the API groups and
// kinds that it names. A Cluster API text counts as Machines too, unless its only kind is Cluster.
func ContentMentionedIn(text string) Content {
	var c Content
	// The second search ignores other Argo products, such as Workflows, which share Argo CD's API
	// group.
	if words.In(definitionAPIs, text) && words.In(definitionAPIs, withoutOtherArgoKinds(text)) {
		c |= Definitions
	}
	if strings.Contains(text, ConfigMap.Kind) || strings.Contains(text, Secret.Kind) {
		c |= ConfigMapsAndSecrets
	}
	if kinds.MentionsMachineAPI(text) {
		c |= Clusters
		names := kindField.FindAllStringSubmatch(text, -1)
		if len(names) == 0 || slices.ContainsFunc(names, func(m []string) bool { return m[1] != model.ClusterKind.Kind }) {
			c |= Machines
		}
	}
	return c
}

// MayBeUnitKind reports whether a kind of that name defines a unit in some API group.
func MayBeUnitKind(kind string) bool {
	return slices.ContainsFunc(unitKinds, func(gk model.GroupKind) bool { return gk.Kind == kind })
}
