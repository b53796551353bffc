package manifest

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/agext/levenshtein"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// ErrDamaged is the cause of the error for a document with Damage.
var ErrDamaged = errors.New("damaged object")

// Damage is a mistake in the apiVersion or kind of an object that can affect machines. Such a document
// must not be skipped: a pool that the base seems to lack counts as new, so no change of it is checked.
type Damage struct {
	// Intended is what the author meant. Its kind is empty if the document has none.
	Intended model.GroupKind
	// Problem says what is wrong, and what to do.
	Problem string
}

// knownType recognizes the objects of a kind without trusting their apiVersion.
type knownType struct {
	// kind may be a suffix, as in "*ControlPlane".
	group, kind string
	// keys occur somewhere in a whole object. They tell it from a fragment, and from another project's kind
	// of the same name. If there are none, it cannot be told.
	keys []string
}

var knownTypes = []knownType{
	{wellknown.ClusterAPIGroup, "MachineDeployment", []string{"clusterName", "infrastructureRef"}},
	{wellknown.ClusterAPIGroup, "MachinePool", []string{"clusterName", "infrastructureRef"}},
	{wellknown.ClusterAPIGroup, "Cluster", []string{"infrastructureRef"}},
	{wellknown.ClusterAPIGroup, "Cluster", []string{"topology", "version", "class"}},
	{wellknown.ClusterAPIGroup, "Cluster", []string{"topology", "version", "classRef"}},
	{wellknown.ClusterAPIGroup, "ClusterClass", []string{"infrastructure", "controlPlane"}},
	{wellknown.ControlPlaneGroup, "KubeadmControlPlane", []string{"version", "infrastructureRef"}},
	{wellknown.ControlPlaneGroup, "*ControlPlane", []string{"version", "infrastructureRef"}},
	{wellknown.ControlPlaneGroup, "*ControlPlane", []string{"version", "infrastructureTemplate"}},
	{wellknown.ControlPlaneGroup, "*ManagedControlPlane", []string{"version"}},
	{wellknown.ControlPlaneGroup, "*ControlPlane", nil},
	{wellknown.ControlPlaneGroup, "*ControlPlaneTemplate", []string{"template"}},
	{wellknown.BootstrapGroup, "KubeadmConfig", []string{"joinConfiguration"}},
	{wellknown.BootstrapGroup, "*ConfigTemplate", []string{"template"}},
	{wellknown.InfrastructureGroup, "*MachineTemplate", []string{"template"}},
	{wellknown.InfrastructureGroup, "*MachinePool", []string{"spec"}},
	{wellknown.InfrastructureGroup, "*MachinePoolTemplate", []string{"template"}},
	{wellknown.InfrastructureGroup, "*ClusterTemplate", []string{"template"}},
	{wellknown.InfrastructureGroup, "*Cluster", []string{"controlPlaneEndpoint"}},
	{wellknown.InfrastructureGroup, "*Cluster", nil},
	{wellknown.HyperShiftGroup, "NodePool", []string{"clusterName", "release"}},
	{wellknown.HyperShiftGroup, "HostedCluster", []string{"release", "platform"}},
	{wellknown.FluxHelmGroup, "HelmRelease", []string{"chart", "sourceRef"}},
	{wellknown.FluxHelmGroup, "HelmRelease", []string{"chartRef"}},
	{wellknown.FluxKustomizeGroup, "Kustomization", []string{"sourceRef"}},
	{wellknown.ArgoGroup, "Application", []string{"destination", "repoURL"}},
	{wellknown.ArgoGroup, "ApplicationSet", []string{"generators", "destination"}},
}

// DamageOf decides whether a document is a damaged object of a known kind.
func DamageOf(o *model.Object) (Damage, bool) {
	hasType := o.APIVersion != "" && o.Kind != ""
	if hasType && !MayBeMistyped(o.APIVersion, o.Kind) || o.Name == "" || !o.Find("spec").IsMap() {
		return Damage{}, false
	}
	switch {
	case o.Find("kind").IsMap(), o.Find("apiVersion").IsMap(): // YAML reads a template's {{ kind }} as a map.
		return Damage{}, false
	case o.Kind == "":
		return missingKind(o)
	case o.APIVersion == "":
		return missingAPIVersion(o)
	}
	return mistypedType(o)
}

// HidesKnownObject reports whether a document parses, but not as the objects of a known kind that its author
// meant: it has Damage, or lacks the "---" between two objects.
func HidesKnownObject(o *model.Object) bool {
	if !model.JoinsDocuments(o) {
		_, isDamaged := DamageOf(o)
		return isDamaged
	}
	for key, v := range o.Fields() {
		if key == "apiVersion" && slices.ContainsFunc(knownTypes, func(t knownType) bool { return t.group == model.GroupOf(v.Text()) }) {
			return true
		}
	}
	return false
}

func missingKind(o *model.Object) (Damage, bool) {
	isKnown := kinds.IsMachineAPIGroup(o.Group()) || slices.ContainsFunc(knownTypes, func(t knownType) bool { return t.group == o.Group() && t.isWhole(o) })
	return Damage{o.GroupKind(), "the object has an apiVersion but no kind: add the field kind"}, isKnown
}

func missingAPIVersion(o *model.Object) (Damage, bool) {
	for key, v := range o.Fields() {
		group, _, _ := strings.Cut(v.Text(), "/") // The key is misspelt if its value is a known API version.
		gk := model.GroupKind{Group: group, Kind: o.Kind}
		if ContentOf(gk).Has(Definitions | Clusters | Machines) {
			return Damage{gk, "the object has a kind but no apiVersion: rename the key " + key + " to apiVersion"}, true
		}
	}
	for _, t := range knownTypes {
		if t.hasKind(o.Kind) && t.isWhole(o) {
			return Damage{model.GroupKind{Group: t.group, Kind: o.Kind}, "the object has a kind but no apiVersion: add the field apiVersion, with a version of " + t.group}, true
		}
	}
	return Damage{}, false
}

func mistypedType(o *model.Object) (Damage, bool) {
	for _, t := range knownTypes {
		// The groups of providers are so long that a similar one is evidence enough.
		resemblesProvider := t.keys == nil && o.Group() != ""
		switch {
		case t.hasMistypedKind(o.APIVersion, o.Kind) && t.isWhole(o):
			return Damage{model.GroupKind{Group: t.group, Kind: t.kind}, t.group + " has no kind " + o.Kind + ": write " + t.kind}, true
		case t.hasMistypedGroup(o.APIVersion, o.Kind) && (resemblesProvider || t.isWhole(o)):
			return Damage{model.GroupKind{Group: t.group, Kind: o.Kind}, "the apiVersion of the " + o.Kind + " is mistyped: write " + t.group + "/VERSION"}, true
		}
	}
	return Damage{}, false
}

// MayBeMistyped reports whether a reader must parse an object to ask DamageOf, even if it does not want its kind.
func MayBeMistyped(apiVersion, kind string) bool {
	return slices.ContainsFunc(knownTypes, func(t knownType) bool {
		return t.hasMistypedGroup(apiVersion, kind) || t.hasMistypedKind(apiVersion, kind)
	})
}

func (t knownType) hasKind(kind string) bool {
	suffix, isPattern := strings.CutPrefix(t.kind, "*")
	return kind == t.kind || isPattern && kind != suffix && strings.HasSuffix(kind, suffix)
}

func (t knownType) hasMistypedKind(apiVersion, kind string) bool {
	group, _, _ := strings.Cut(apiVersion, "/")
	return group == t.group && kind != t.kind && !strings.HasPrefix(t.kind, "*") && isTypoOf(kind, t.kind, maxTyposInKind)
}

// trailingVersion matches the version in an apiVersion that lacks its slash, such as argoproj.io.v1alpha1.
var trailingVersion = regexp.MustCompile(`\W?v\d\w*$`)

func (t knownType) hasMistypedGroup(apiVersion, kind string) bool {
	if !t.hasKind(kind) {
		return false
	}
	group, _, hasSlash := strings.Cut(apiVersion, "/")
	if !hasSlash {
		group = trailingVersion.ReplaceAllString(apiVersion, "")
		return group == "" || isTypoOf(group, t.group, maxTyposInGroup)
	}
	if group == t.group {
		return false
	}
	if group == "apps" { // The manifest began as a copy of a Deployment.
		return true
	}
	// Flux has a group for each controller, and users mix them up.
	const flux = "toolkit.fluxcd.io"
	return strings.HasSuffix(group, flux) && strings.HasSuffix(t.group, flux) || isTypoOf(group, t.group, maxTyposInGroup)
}

// One more edit would confuse real names: Application with ApplicationSet, and cluster.x-k8s.io with
// exp.cluster.x-k8s.io.
const (
	maxTyposInKind  = 2
	maxTyposInGroup = 3
)

func isTypoOf(written, intended string, maxEdits int) bool {
	if difference := len(written) - len(intended); max(difference, -difference) > maxEdits {
		return false
	}
	return levenshtein.Distance(strings.ToLower(written), strings.ToLower(intended), nil) <= maxEdits
}

func (t knownType) isWhole(o *model.Object) bool {
	return t.keys != nil && !slices.ContainsFunc(t.keys, func(key string) bool { return !hasNestedKey(o.Value, key) })
}

func hasNestedKey(v model.Value, wanted string) bool {
	return v.Any(func(key string, _ model.Value) bool { return key == wanted })
}
