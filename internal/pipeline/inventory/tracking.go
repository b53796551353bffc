package inventory

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// This file reads the inventories, labels and annotations with which Flux, Helm and Argo CD track their objects.

// Entries lists the objects that the status of a Flux or Argo CD object names as its own.
func Entries(o *model.Object) ([]model.Reference, error) {
	var refs []model.Reference
	for _, entry := range o.Find("status", "inventory", "entries").Items() {
		// An id is NAMESPACE_NAME_GROUP_KIND. Only the name can contain underscores.
		id := entry.Find("id").Text()
		parts := strings.Split(id, "_")
		n := len(parts)
		if n < 4 {
			return nil, fmt.Errorf("%s %s/%s has the invalid inventory entry %q", o.Kind, o.Namespace, o.Name, id)
		}
		gk := model.GroupKind{Group: parts[n-2], Kind: parts[n-1]}
		refs = append(refs, model.Reference{GroupKind: gk, Namespace: parts[0], Name: strings.Join(parts[1:n-2], "_")})
	}
	for _, entry := range o.Find("status", "resources").Items() {
		ref := manifest.ArgoResource(entry)
		if o.GroupKind() == manifest.ApplicationSet {
			ref.GroupKind = manifest.Application
		}
		if !poolspec.IsTrue(entry.Find("hook")) {
			refs = append(refs, ref)
		}
	}
	return refs, nil
}

// fluxOwner is the Kustomization or HelmRelease that the labels of an object name.
func fluxOwner(o *model.Object, gk model.GroupKind) (model.Reference, bool) {
	namespace, _ := o.Label(gk.Group + "/namespace")
	name, found := o.Label(gk.Group + "/name")
	return model.Reference{GroupKind: gk, Namespace: namespace, Name: name}, found
}

type release struct{ name, namespace string }

func helmRelease(o *model.Object) release {
	name, _ := o.Annotation("meta.helm.sh/release-name")
	namespace, _ := o.Annotation("meta.helm.sh/release-namespace")
	return release{name, namespace}
}

// trackingApplication returns the Application in the tracking annotation, as NAME or NAMESPACE_NAME. It
// is empty if the annotation was copied from another object.
func trackingApplication(o *model.Object) string {
	id, _ := o.Annotation(wellknown.ArgoTrackingIDAnnotation)
	parts := strings.SplitN(id, ":", 3)
	if len(parts) != 3 || parts[1] != o.Group()+"/"+o.Kind {
		return ""
	}
	namespace, name, _ := strings.Cut(parts[2], "/")
	if name != o.Name {
		return ""
	}
	if o.Namespace != "" && namespace != o.Namespace {
		return ""
	}
	return parts[0]
}

// trackingLabels are the default label of Argo CD before version 3, and that of its Helm chart.
var trackingLabels = []string{"app.kubernetes.io/instance", "argocd.argoproj.io/instance"}

// MayBeTracked reports whether an object has Argo CD's tracking annotation or a usual tracking label.
func MayBeTracked(o *model.Object) bool {
	return trackingApplication(o) != "" || hasLabel(o, trackingLabels)
}

// generatingSet is the ApplicationSet that owns an Application.
func generatingSet(o *model.Object) (model.Reference, bool) {
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		if model.RefKind(owner) == manifest.ApplicationSet {
			return model.Reference{GroupKind: manifest.ApplicationSet, Namespace: o.Namespace, Name: owner.Find("name").Text()}, true
		}
	}
	return model.Reference{}, false
}

// ofPoolLabels show that a Machine or MachineSet belongs to a pool or a control plane.
var ofPoolLabels = []string{wellknown.ClusterAPIGroup + "/deployment-name", wellknown.ClusterAPIGroup + "/control-plane-name", wellknown.ClusterAPIGroup + "/pool-name"}

// IsOfTopology reports whether Cluster API's topology controller created an object. That controller puts
// its label on the Cluster too, which does come from a manifest.
func IsOfTopology(o *model.Object) bool {
	_, labeled := o.Label(wellknown.TopologyOwnedLabel)
	return labeled && o.GroupKind() != model.ClusterKind
}

// Generated reports whether a controller created an object. It may have copied the labels and
// annotations of a delivered one.
func Generated(o *model.Object) bool {
	_, cloned := o.Annotation(wellknown.ClusterAPIGroup + "/cloned-from-name")
	if cloned || HasHyperShiftOwner(o) || IsOfTopology(o) {
		return true
	}
	for _, owner := range o.Find("metadata", "ownerReferences").Items() {
		if kinds.RoleOf(model.RefKind(owner)) == kinds.Machine && !kinds.IsTemplate(o.GroupKind()) {
			return true
		}
	}
	return kinds.RoleOf(o.GroupKind()) == kinds.Machine && hasLabel(o, ofPoolLabels)
}

func hasLabel(o *model.Object, keys []string) bool {
	for _, key := range keys {
		if _, found := o.Label(key); found {
			return true
		}
	}
	return false
}

// HasHyperShiftOwner reports whether HyperShift has marked an object as made for a NodePool or HostedCluster.
func HasHyperShiftOwner(o *model.Object) bool {
	_, ofPool := o.Annotation(wellknown.HyperShiftGroup + "/nodePool")
	_, ofCluster := o.Annotation(wellknown.HyperShiftGroup + "/cluster")
	return ofPool || ofCluster
}
