package rules

import (
	"maps"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds what the compiled-in release of Cluster API accepts, and an older one refuses. A refusal replaces
// no machine, so it is reported only if the input shows such a release.

// taintPaths say where each kind has the taints of Machines, in v1beta1 or v1beta2.
var taintPaths = map[string][]string{
	"MachineDeployment":           {"spec.template.spec.taints"},
	"MachineSet":                  {"spec.template.spec.taints"},
	"KubeadmControlPlane":         {"spec.machineTemplate.taints", "spec.machineTemplate.spec.taints"},
	"KubeadmControlPlaneTemplate": {"spec.template.spec.machineTemplate.taints", "spec.template.spec.machineTemplate.spec.taints"},
	"Cluster":                     {"spec.topology.controlPlane.taints", "spec.topology.workers.machineDeployments.*.taints"},
	"ClusterClass":                {"spec.controlPlane.taints", "spec.workers.machineDeployments.*.taints"},
}

// reportUnknownTaints reports the taints that a change adds to an object, if the installed release lacks that field.
func reportUnknownTaints(change *compare.Change, o *model.Object, out *model.Sink) {
	taints := taintsOf(o)
	if old, exists := change.Base.Get(o.GroupKind(), o.Namespace, o.Name); len(taints) == 0 || exists && len(taintsOf(old)) > 0 {
		return
	}
	first := "v1.13.0"
	if strings.HasPrefix(o.Kind, "Machine") && o.Version() == "v1beta2" {
		first = "v1.12.0"
	}
	if release, isOlder := releaseBefore(change, o, first); isOlder {
		path := taints[0].Path()
		message := release.String() + " has no field " + path + ", so the API server would refuse the object or drop the field"
		f := model.Finding{Message: message, Object: o.Ref(), Subject: path, Field: path, Position: o.At(taints[0])}
		out.Report(withAdvice(f, "remove the field, or first upgrade Cluster API to "+first+" or later"))
	}
}

func taintsOf(o *model.Object) []model.Value {
	return lists.FlatMap(taintPaths[o.Kind], func(path string) []model.Value {
		return model.ValuesAt(o.Value, strings.Split(path, "."))
	})
}

// reportImmutableBeforeV1Beta2 reports edits of a control plane's fields that v1beta2 lacks, and that its webhook
// refuses before Cluster API v1.11.
func reportImmutableBeforeV1Beta2(change *compare.Change, out *model.Sink) {
	for _, o := range change.New.List(model.GroupKind{Group: wellknown.ControlPlaneGroup, Kind: "KubeadmControlPlane"}, "") {
		old, exists := change.Base.Get(o.GroupKind(), o.Namespace, o.Name)
		if !exists || old.APIVersion != o.APIVersion || !change.Selects(o) {
			continue
		}
		for _, name := range []string{"networking", "clusterName", "kubernetesVersion"} {
			path := "spec.kubeadmConfigSpec.clusterConfiguration." + name
			if maps.Equal(manifest.ScalarsByPath(old.Follow(path)), manifest.ScalarsByPath(o.Follow(path))) {
				continue
			}
			if release, isOlder := releaseBefore(change, o, "v1.11.0"); isOlder {
				message := release.String() + " refuses an edit of " + path
				f := model.Finding{Message: message, Object: o.Ref(), Subject: path, Field: path, Position: o.At(nearestField(o, path))}
				out.Report(withAdvice(f, "restore the field, or first upgrade Cluster API to v1.11.0 or later"))
			}
		}
	}
}

// releaseBefore returns the release of an object's controller after the change, and whether it is known to be older
// than first.
func releaseBefore(change *compare.Change, o *model.Object, first string) (release install.Release, isOlder bool) {
	_, release = install.CoreReleases(change.Base, change.New)
	if strings.HasPrefix(o.Kind, "Kubeadm") {
		release = install.ReleaseOf(install.KubeadmControlPlane, change.New, change.Base).Release
	}
	return release, !release.Version.IsZero() && version.Older(release.Version, version.ParseOrZero(first), version.CoreOnly)
}
