package install

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

const (
	coreName   = "cluster-api"
	clusterCRD = "clusters.cluster.x-k8s.io"
)

var (
	coreProviderKind = model.GroupKind{Group: operatorGroup, Kind: "CoreProvider"}
	crdKind          = model.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}

	// firstWithPinField is the first release whose API has worker version pins.
	firstWithPinField = version.Read("v1.15.0")
	// firstThatMayHoldPins follows the minors whose controller is taken to ignore them.
	firstThatMayHoldPins = version.Read("v1.16.0")
	// firstWithChains is the first release with chained upgrades.
	firstWithChains = version.Read("v1.12.0")
)

// Release is the version of Cluster API's core controller, and the object that shows it.
// The zero value means that nothing does.
type Release struct {
	Version version.Version
	// Basis is the object, as "Kind name".
	Basis string
}

// String names the release with its source.
func (r Release) String() string {
	return "Cluster API " + r.Version.String() + " (according to " + r.Basis + ")"
}

// LacksPinField reports whether the release is known to refuse or drop a worker version pin.
func (r Release) LacksPinField() bool { return r.precedes(firstWithPinField) }

// HoldsNoPin reports whether the release is known to upgrade a pinned pool with its Cluster.
func (r Release) HoldsNoPin() bool { return r.precedes(firstThatMayHoldPins) }

// LacksChains reports whether the release is known to refuse a version that skips a minor,
// whatever the ClusterClass says.
func (r Release) LacksChains() bool { return r.precedes(firstWithChains) }

func (r Release) precedes(first version.Version) bool {
	return !r.Version.IsZero() && version.Older(r.Version, first, version.CoreOnly)
}

// CoreReleases finds the oldest and the newest release that the sides of a change show.
// They differ if the change upgrades Cluster API: either may then see the other edits.
// A side may be nil.
func CoreReleases(sides ...*model.Snapshot) (oldest, newest Release) {
	for _, side := range sides {
		for _, r := range coreReleases(side) {
			if oldest.Version.IsZero() || version.Older(r.Version, oldest.Version, version.Plain) {
				oldest = r
			}
			if newest.Version.IsZero() || version.Newer(r.Version, newest.Version, version.Plain) {
				newest = r
			}
		}
	}
	return oldest, newest
}

// coreReleases asks the most direct kind that names a release.
func coreReleases(s *model.Snapshot) []Release {
	if s == nil {
		return nil
	}
	for _, kind := range []model.GroupKind{DeploymentKind, inventoryKind, coreProviderKind, turtlesKind, crdKind} {
		var out []Release
		for _, o := range s.List(kind, "") {
			if r := CoreRelease(o); !r.Version.IsZero() {
				out = append(out, r)
			}
		}
		if len(out) > 0 {
			return out
		}
	}
	return nil
}

// CoreRelease is the release that one object shows, if any.
func CoreRelease(o *model.Object) Release {
	v := coreVersion(o)
	if v.IsZero() {
		return Release{}
	}
	return Release{Version: v, Basis: o.Kind + " " + o.Name}
}

func coreVersion(o *model.Object) version.Version {
	if o.GroupKind() == crdKind {
		return crdVersion(o)
	}
	in := Of(o)
	switch {
	case in == nil || in.Controller.Name != coreName:
		return version.Version{}
	case o.GroupKind() == DeploymentKind:
		return cmp.Or(in.Version, labelledVersion(o))
	}
	return cmp.Or(in.Version, version.Read(o.Get("status", "installedVersion").Text()))
}

// crdVersion recognizes v1.15, the newest known minor, by a field that it introduced.
// A live base has this CRD without permission to read Deployments.
func crdVersion(crd *model.Object) version.Version {
	if crd.Name != clusterCRD {
		return version.Version{}
	}
	if v := labelledVersion(crd); !v.IsZero() {
		return v
	}
	for _, v := range crd.Get("spec", "versions").Items() {
		schema := v.Get("schema", "openAPIV3Schema")
		for _, key := range []string{"spec", "topology", "controlPlane", "healthCheck", "checks", "unhealthyExpressions"} {
			schema = schema.Get("properties", key)
		}
		if schema.Present() {
			return firstWithPinField
		}
	}
	return version.Version{}
}

func labelledVersion(o *model.Object) version.Version {
	label, _ := o.Label("app.kubernetes.io/version")
	return version.Read(label)
}

// HasPins reports whether an object is a Cluster with a worker version pin. What happens
// to it depends on the release of the core controller.
func HasPins(o *model.Object) bool {
	if o.GroupKind() != (model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}) {
		return false
	}
	for _, list := range []string{"machineDeployments", "machinePools"} {
		for _, entry := range o.Find("spec", "topology", "workers", list).Items() {
			if entry.Find("version").Exists() {
				return true
			}
		}
	}
	return false
}
