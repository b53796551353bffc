package manifest

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// wrapper describes a kind that embeds the manifests that it delivers, such as a ManifestWork.
type wrapper struct {
	// manifestsPath is dotted, and "*" means every item of a list. It is empty for a kind whose
	// manifests are only templates for other objects.
	manifestsPath string
	// destination names the cluster that gets the manifests, or returns "" for the wrapper's own.
	destination func(*model.Object) string
}

var wrappers = map[model.GroupKind]wrapper{
	{Group: wellknown.OCMWorkGroup, Kind: "ManifestWork"}:           {"spec.workload.manifests.*", clusterOfNamespace},
	{Group: wellknown.OCMWorkGroup, Kind: "ManifestWorkReplicaSet"}: {"spec.manifestWorkTemplate.workload.manifests.*", selectedClusters},
	{Group: wellknown.OCMPolicyGroup, Kind: "Policy"}:               {"spec.policy-templates.*.objectDefinition.spec.object-templates.*.objectDefinition", selectedClusters},
	{Group: wellknown.OCMPolicyGroup, Kind: "ConfigurationPolicy"}:  {"spec.object-templates.*.objectDefinition", selectedClusters},
	{Group: wellknown.HiveGroup, Kind: "SyncSet"}:                   {"spec.resources.*", clusterOfNamespace},
	{Group: wellknown.HiveGroup, Kind: "SelectorSyncSet"}:           {"spec.resources.*", selectedClusters},

	{Group: "kubernetes.crossplane.io", Kind: "Object"}:   {"spec.forProvider.manifest", clusterOfProviderConfig},
	{Group: "kubernetes.m.crossplane.io", Kind: "Object"}: {"spec.forProvider.manifest", clusterOfProviderConfig},

	{Group: "apiextensions.crossplane.io", Kind: "Composition"}:  {},
	{Group: wellknown.KroGroup, Kind: "ResourceGraphDefinition"}: {},
}

func clusterOfNamespace(o *model.Object) string {
	// The hub cluster calls itself local-cluster.
	if o.Namespace == "local-cluster" {
		return ""
	}
	return "managed cluster " + o.Namespace
}

func selectedClusters(o *model.Object) string { return "clusters of " + o.Kind + " " + o.Name }

func clusterOfProviderConfig(o *model.Object) string {
	if name := o.Find("spec", "providerConfigRef", "name").Text(); cmp.Or(name, "default") != "default" {
		return "ProviderConfig " + name
	}
	return ""
}

// IsWrapper reports whether objects of the kind embed the manifests that they deliver.
func IsWrapper(gk model.GroupKind) bool {
	_, found := wrappers[gk]
	return found
}

// Unwrap returns the embedded manifests that rendering can follow. For a ManifestWork with a HelmRelease,
// its HelmRepository, a ConfigMap and a Deployment, those are the first three.
//
// ok is false if the wrapper cannot be evaluated: it embeds objects of Cluster API or HyperShift, or a
// HelmRelease or the like that only a policy controller, Crossplane or kro can complete.
func Unwrap(o *model.Object) (carried []model.Value, ok bool) {
	spec, w := o.Find("spec"), wrappers[o.GroupKind()]
	if ContentMentionedIn(Canonical(spec)).Has(Clusters) { // It mentions the machine API.
		return nil, false
	}
	if w.manifestsPath == "" {
		return nil, !ComposesOnlyUnits(o)
	}
	if o.Group() == wellknown.OCMPolicyGroup && hasTemplatedUnit(spec) {
		return nil, false
	}
	for _, v := range valuesAt(o.Value, strings.Split(w.manifestsPath, ".")) {
		if isUnitOrSource(v) || contentOfValue(v) == ConfigMapsAndSecrets {
			carried = append(carried, v)
		}
	}
	return carried, true
}

// ComposesOnlyUnits reports whether a Composition or the like creates a HelmRelease or another unit, and names no pool itself.
func ComposesOnlyUnits(o *model.Object) bool {
	if w, found := wrappers[o.GroupKind()]; !found || w.manifestsPath != "" {
		return false
	}
	content := ContentMentionedIn(Canonical(o.Find("spec")))
	return content.Has(Definitions) && !content.Has(Clusters)
}

// WrapperDestination names the cluster that gets the results of Unwrap. It returns "" for the wrapper's
// own cluster, and for an object that is not a wrapper.
func WrapperDestination(o *model.Object) string {
	w := wrappers[o.GroupKind()]
	if w.destination == nil {
		return ""
	}
	if _, ok := Unwrap(o); !ok {
		return ""
	}
	return w.destination(o)
}

func contentOfValue(v model.Value) Content {
	return ContentOf(model.GroupKind{Group: model.GroupOf(v.Find("apiVersion").Text()), Kind: v.Find("kind").Text()})
}

// isUnitOrSource requires a spec, because a policy uses a manifest without one only to test a status.
func isUnitOrSource(v model.Value) bool {
	return contentOfValue(v) == Definitions && v.Find("spec").Exists()
}

// hasTemplatedUnit reports whether a policy has a unit or source that contains a template, or that is
// inside a raw template.
func hasTemplatedUnit(v model.Value) bool {
	if raw := v.Find("object-templates-raw").Text(); strings.Contains(raw, "spec:") && ContentMentionedIn(raw).Has(Definitions) {
		return true
	}
	if isUnitOrSource(v) && !IsWrapper(model.RefKind(v)) {
		return strings.Contains(Canonical(v), "{{")
	}
	return slices.ContainsFunc(v.Children(), hasTemplatedUnit)
}

// valuesAt is model.ValuesAt without the objects that a policy removes instead of delivering them.
func valuesAt(v model.Value, path []string) []model.Value {
	return model.ValuesAtExcept(v, path, func(v model.Value) bool { return v.Find("complianceType").Text() == "mustnothave" })
}
