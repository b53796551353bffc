package install

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// InstallsController reports whether an object installs a controller of machines.
func InstallsController(o *model.Object) bool { return controllerOf(o) != nil }

// controllerOf returns the controller that an object installs, or nil. Controllers are identified by the
// value of clusterctl's label cluster.x-k8s.io/provider, such as infrastructure-aws.
func controllerOf(o *model.Object) *provider.Controller {
	switch gk := o.GroupKind(); {
	case gk == model.DeploymentKind:
		return controllerOfDeployment(o)
	case gk == JobKind && len(installContainers(o)) > 0:
		return provider.ControllerLabelled(HyperShift)
	case gk == configMapKind && (o.Name == installFlagsName || o.Name == imageOverridesName):
		// The multicluster engine installs the HyperShift operator according to these.
		return provider.ControllerLabelled(HyperShift)
	case gk == managementKind:
		return provider.ControllerLabelled("k0rdent")
	case gk == turtlesProviderKind:
		return providerOfType(o.Get("spec", "type").Text(), cmp.Or(o.Get("spec", "name").Text(), o.Name))
	case gk == model.ClusterctlProviderKind:
		return provider.ControllerLabelled(o.Name)
	case gk.Group == operatorGroup:
		return providerOfType(strings.TrimSuffix(o.Kind, "Provider"), o.Name)
	case gk == subscriptionKind:
		for _, c := range provider.Controllers() {
			if slices.Contains(c.Subscriptions, o.Get("spec", "name").Text()) {
				return c
			}
		}
	}
	return nil
}

var labelPrefixByProviderType = map[string]string{
	"bootstrap": "bootstrap-", "controlplane": "control-plane-", "infrastructure": "infrastructure-", "runtimeextension": "runtime-extension-",
}

// providerOfType finds infrastructure-aws for the type Infrastructure and the name aws.
func providerOfType(providerType, name string) *provider.Controller {
	providerType = strings.ToLower(providerType)
	if providerType == "core" {
		return provider.ControllerLabelled("cluster-api")
	}
	prefix, managesMachines := labelPrefixByProviderType[providerType]
	if !managesMachines {
		return nil
	}
	// Accept names such as control-plane-kubeadm and kubeadm-control-plane, which fetchConfig allows.
	name = strings.TrimSuffix(strings.TrimPrefix(name, prefix), "-"+strings.TrimSuffix(prefix, "-"))
	return provider.ControllerLabelled(prefix + name)
}

// controllerOfDeployment identifies a Deployment by its label, else by its name, else by its image.
func controllerOfDeployment(o *model.Object) *provider.Controller {
	repository, _ := splitImage(managerContainer(o.Get("spec", "template", "spec", "containers")).Get("image").Text())
	if label, labelled := o.Label(wellknown.ProviderLabel); labelled {
		// Azure Service Operator comes with the Azure provider and its label, but has its own versions.
		if strings.Contains(repository, "azureserviceoperator") {
			return nil
		}
		if c := provider.ControllerLabelled(label); c != nil {
			return c
		}
	}
	for _, c := range provider.Controllers() {
		namespace, name, _ := strings.Cut(c.Deployment, "/")
		if name != "" && o.Name == name && (isUniqueName(name) || o.Namespace == namespace) {
			return c
		}
	}
	for _, c := range provider.Controllers() {
		if c.HasImage(repository) {
			return c
		}
	}
	return nil
}

// isUniqueName reports whether a Deployment's name identifies it in any namespace, unlike a single word
// such as "operator".
func isUniqueName(name string) bool { return strings.Contains(name, "-") }

// managerContainer returns the container that runs the controller.
func managerContainer(containers model.Value) model.Value {
	items := containers.Items()
	for _, c := range items {
		if name := c.Get("name").Text(); name == "manager" || name == "operator" {
			return c
		}
	}
	for _, c := range items {
		if c.Get("name").Text() != "kube-rbac-proxy" {
			return c
		}
	}
	return model.Value{}
}
