package install

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// With OpenShift's multicluster engine, an add-on runs `hypershift install`, and users adjust it through two
// ConfigMaps: one with flags to add or remove, and one with images. This file reads them.
//
// Source: pkg/install in stolostron/hypershift-addon-operator caeb4e29.

const (
	installFlagsName   = "hypershift-operator-install-flags"
	imageOverridesName = "hypershift-override-images"
	operatorImageKey   = "hypershift-operator"
	// localClusterNamespace has the ConfigMaps for the hub itself. Those of any other namespace configure
	// the operator of a managed cluster.
	localClusterNamespace = "local-cluster"
)

// IsAddOnSetting reports whether the installation is one of the multicluster engine's ConfigMaps. These
// only adjust an operator that runs without them, too.
func (in *Installation) IsAddOnSetting() bool {
	return in.Form == InstallFlags || in.Form == ImageOverrides
}

func (in *Installation) readInstallFlags() {
	added := in.Object.Get("data", "installFlagsToAdd")
	in.addInstallFlags(strings.Join(strings.Fields(added.Text()), " "), []model.Value{added})

	// Only flags that the multicluster engine adds by default can be removed. None of those is known to
	// replace nodes, so the list is kept as one setting.
	if removed := in.Object.Get("data", "installFlagsToRemove"); removed.Text() != "" {
		in.Settings["installFlagsToRemove"] = settingAt(removed)
	}
}

// readImageOverrides takes the operator's own image for its release, and the other images for settings.
func (in *Installation) readImageOverrides() {
	data := in.Object.Get("data")
	in.addImage(settingAt(data.Get(operatorImageKey)))
	in.addSettings("image ", data)
	delete(in.Settings, "image "+operatorImageKey)
}

// Defaults returns the installation as it is without the ConfigMap: no settings, and an empty value for
// each image. A change that adds or removes the ConfigMap is compared with this.
func (in *Installation) Defaults() *Installation {
	return &Installation{Controller: in.Controller, Object: in.Object, Form: in.Form, Build: make([]Setting, len(in.Build))}
}

// GeneratedDeployment returns the operator's Deployment that an install Job or one of the ConfigMaps leads
// to. ok is false for other objects, and if that Deployment is in another cluster.
func (in *Installation) GeneratedDeployment() (deployment model.Reference, ok bool) {
	if in.Form != InstallJob && !in.IsAddOnSetting() {
		return model.Reference{}, false
	}

	deployment = DefaultObjects(in.Controller)[0] // hypershift/operator
	if in.IsAddOnSetting() {
		return deployment, in.Object.Namespace == localClusterNamespace
	}
	if namespace := in.Settings["--namespace"]; namespace.IsResolved() {
		deployment.Namespace = cmp.Or(namespace.Value, deployment.Namespace)
	}
	return deployment, true
}
