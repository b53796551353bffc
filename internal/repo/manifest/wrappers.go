package manifest

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// wrapper is a kind that carries the manifests which it delivers inside itself.
type wrapper struct {
	// manifests is their path; "*" stands for every item of a list. It is empty for a kind
	// whose manifests are only patterns for others.
	manifests string
	// destination names the cluster that gets them, "" for the wrapper's own.
	destination func(*model.Object) string
}

const (
	ocmWork   = "work.open-cluster-management.io"
	ocmPolicy = "policy.open-cluster-management.io"
	hive      = "hive.openshift.io"
)

var wrappers = map[model.GroupKind]wrapper{
	{Group: ocmWork, Kind: "ManifestWork"}:           {"spec.workload.manifests.*", clusterOfNamespace},
	{Group: ocmWork, Kind: "ManifestWorkReplicaSet"}: {"spec.manifestWorkTemplate.workload.manifests.*", selectedClusters},
	{Group: ocmPolicy, Kind: "Policy"}:               {"spec.policy-templates.*.objectDefinition.spec.object-templates.*.objectDefinition", selectedClusters},
	{Group: ocmPolicy, Kind: "ConfigurationPolicy"}:  {"spec.object-templates.*.objectDefinition", selectedClusters},
	{Group: hive, Kind: "SyncSet"}:                   {"spec.resources.*", clusterOfNamespace},
	{Group: hive, Kind: "SelectorSyncSet"}:           {"spec.resources.*", selectedClusters},

	{Group: "kubernetes.crossplane.io", Kind: "Object"}:   {"spec.forProvider.manifest", clusterOfProviderConfig},
	{Group: "kubernetes.m.crossplane.io", Kind: "Object"}: {"spec.forProvider.manifest", clusterOfProviderConfig},

	{Group: "apiextensions.crossplane.io", Kind: "Composition"}: {},
	{Group: "kro.run", Kind: "ResourceGraphDefinition"}:         {},
}

func clusterOfNamespace(o *model.Object) string {
	if o.Namespace == "local-cluster" { // the hub's name for itself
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

// IsWrapper reports whether objects of the kind carry the manifests that they deliver.
func IsWrapper(gk model.GroupKind) bool {
	_, found := wrappers[gk]
	return found
}

// Unwrap lists the units, sources and values that a wrapper delivers. It is not ok if the wrapper
// holds objects of Cluster API or HyperShift, or units that only its controller can complete.
func Unwrap(o *model.Object) (carried []model.Value, ok bool) {
	spec, w := o.Find("spec"), wrappers[o.GroupKind()]
	if Mentioned(Canonical(spec)).Has(Clusters) {
		return nil, false
	}
	if w.manifests == "" {
		return nil, true
	}
	if o.Group() == ocmPolicy && hasTemplatedUnit(spec) {
		return nil, false
	}
	for _, v := range valuesAt(o.Value, strings.Split(w.manifests, ".")) {
		if isUnitOrSource(v) || contentOfValue(v) == Values {
			carried = append(carried, v)
		}
	}
	return carried, true
}

// WrapperDestination names the cluster that gets what Unwrap lists. It is "" for the wrapper's own
// cluster, and for any other object.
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

// isUnitOrSource is false for a manifest without a spec, with which a policy tests a status.
func isUnitOrSource(v model.Value) bool {
	return contentOfValue(v) == Definitions && v.Find("spec").Exists()
}

// hasTemplatedUnit reports whether a policy has a unit or source with a template in it, or
// in a text that is a template as a whole.
func hasTemplatedUnit(v model.Value) bool {
	if raw := v.Find("object-templates-raw").Text(); strings.Contains(raw, "spec:") && Mentioned(raw).Has(Definitions) {
		return true
	}
	if isUnitOrSource(v) && !IsWrapper(model.RefKind(v)) {
		return strings.Contains(Canonical(v), "{{")
	}
	for _, field := range v.Fields() {
		if hasTemplatedUnit(field) {
			return true
		}
	}
	for _, item := range v.Items() {
		if hasTemplatedUnit(item) {
			return true
		}
	}
	return false
}

func valuesAt(v model.Value, path []string) []model.Value {
	switch {
	case !v.Exists():
		return nil
	case v.Find("complianceType").Text() == "mustnothave": // the policy removes the object
		return nil
	case len(path) == 0:
		return []model.Value{v}
	case path[0] != "*":
		return valuesAt(v.Find(path[0]), path[1:])
	}
	var out []model.Value
	for _, item := range v.Items() {
		out = append(out, valuesAt(item, path[1:])...)
	}
	return out
}
