package install

import (
	"cmp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

const coreName = "cluster-api"

var (
	coreProviderKind = model.GroupKind{Group: operatorGroup, Kind: "CoreProvider"}

	// firstWithPinField is the first release whose API has worker version pins, which give a worker
	// pool its own Kubernetes version.
	firstWithPinField = version.ParseOrZero("v1.15.0")
	// firstOfV115 has fields and behaviour that the Cluster API which is compiled into this program lacks.
	firstOfV115 = version.ParseOrZero("v1.15.0")
	// firstThatMayHonorPins is the first release whose controller is not assumed to ignore pins.
	firstThatMayHonorPins = version.ParseOrZero("v1.16.0")
	// firstWithChains is the first release with chained upgrades, which step through several minors.
	firstWithChains = version.ParseOrZero("v1.12.0")
	// firstToCompareKubelets is the first release that compares the kubelets of a MachineDeployment with its version.
	firstToCompareKubelets = version.ParseOrZero("v1.14.0")
)

// Release is the version of a controller, and the object that shows it. The zero value means that the
// version is unknown.
type Release struct {
	Version version.Version
	// Source is that object, as "Kind name".
	Source string
}

// String names the release with its source.
func (r Release) String() string {
	return "Cluster API " + r.Version.String() + " (according to " + r.Source + ")"
}

// LacksPinField reports whether the release is known to refuse or drop a worker version pin.
func (r Release) LacksPinField() bool { return r.precedes(firstWithPinField) }

// IgnoresPins reports whether the release is known to upgrade a pinned pool together with its Cluster.
func (r Release) IgnoresPins() bool { return r.precedes(firstThatMayHonorPins) }

// LacksChainedUpgrades reports whether the release is known to refuse a version that skips a minor,
// whatever the ClusterClass says.
func (r Release) LacksChainedUpgrades() bool { return r.precedes(firstWithChains) }

// IgnoresKubeletsOfMachines reports whether a release is known to take a MachineDeployment for upgraded as soon as
// its Machines have the new spec.version.
func (r Release) IgnoresKubeletsOfMachines() bool { return r.precedes(firstToCompareKubelets) }

// PrecedesV115 reports whether the release is known to be older than v1.15.
func (r Release) PrecedesV115() bool { return r.precedes(firstOfV115) }

// IsV115OrLater reports whether the release is known not to be older than v1.15.
func (r Release) IsV115OrLater() bool { return !r.Version.IsZero() && !r.PrecedesV115() }

func (r Release) precedes(first version.Version) bool {
	return !r.Version.IsZero() && version.Older(r.Version, first, version.CoreOnly)
}

// CoreReleases returns the oldest and the newest release of Cluster API's core controller in the
// snapshots before and after a change. They differ if the change upgrades Cluster API, and then either
// release may process its other edits. A snapshot may be nil.
func CoreReleases(snapshots ...*model.Snapshot) (oldest, newest Release) {
	for _, snapshot := range snapshots {
		for _, r := range coreReleases(snapshot) {
			if oldest.Version.IsZero() || version.Older(r.Version, oldest.Version, version.IgnoreBuild) {
				oldest = r
			}
			if newest.Version.IsZero() || version.Newer(r.Version, newest.Version, version.IgnoreBuild) {
				newest = r
			}
		}
	}
	return oldest, newest
}

// coreReleases returns the releases shown by the most reliable kind that shows any.
func coreReleases(s *model.Snapshot) []Release {
	if s == nil {
		return nil
	}
	for _, kind := range []model.GroupKind{model.DeploymentKind, model.ClusterctlProviderKind, coreProviderKind, turtlesProviderKind, model.CRDKind} {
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

// CoreRelease returns the release of the core controller that an object shows, if any.
func CoreRelease(o *model.Object) Release {
	v := coreVersion(o)
	if v.IsZero() {
		return Release{}
	}
	return Release{Version: v, Source: o.Kind + " " + o.Name}
}

func coreVersion(o *model.Object) version.Version {
	if o.GroupKind() == model.CRDKind {
		return crdVersion(o)
	}
	in := Of(o)
	switch {
	case in == nil || in.Controller.Name != coreName:
		return version.Version{}
	case o.GroupKind() == model.DeploymentKind:
		return cmp.Or(in.Version, labelledVersion(o))
	}
	return cmp.Or(in.Version, version.ParseOrZero(o.Get("status", "installedVersion").Text()))
}

// crdVersion returns the release that the Cluster CRD shows by its label. Without one, it recognizes
// v1.15 by a field that this minor introduced. The CRD helps where the user may not read Deployments.
func crdVersion(crd *model.Object) version.Version {
	if crd.Name != wellknown.ClusterCRD {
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
			return firstWithPinField // v1.15.0
		}
	}
	return version.Version{}
}

func labelledVersion(o *model.Object) version.Version {
	label, _ := o.Label(wellknown.AppVersionLabel)
	return version.ParseOrZero(label)
}

// HasPins reports whether an object is a Cluster with a worker version pin. What happens
// to it depends on the release of the core controller.
func HasPins(o *model.Object) bool {
	if o.GroupKind() != model.ClusterKind {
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
