// Package install recognizes the objects that install a controller of Cluster API, a provider or HyperShift.
package install

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

const operatorGroup = "operator.cluster.x-k8s.io"

// DeploymentKind is the kind of a controller's own workload.
var DeploymentKind = model.GroupKind{Group: "apps", Kind: "Deployment"}

var (
	turtlesProviderKind    = model.GroupKind{Group: wellknown.TurtlesGroup, Kind: "CAPIProvider"}
	subscriptionKind       = model.GroupKind{Group: wellknown.OLMGroup, Kind: "Subscription"}
	clusterctlProviderKind = model.GroupKind{Group: wellknown.ClusterctlGroup, Kind: "Provider"}
)

// Installation is the version and the settings with which an object installs a controller.
type Installation struct {
	Controller *provider.Controller
	Object     *model.Object
	// Version is zero if the object does not name a release.
	Version version.Version
	// Build has the fields that select the code to run, such as the image. The most informative comes first.
	Build []model.Value
	// Settings has the flags and feature gates, and those environment variables that matter for a known
	// upgrade problem (an advisory). The values may be secret.
	Settings map[string]Setting
}

// Setting is the value of a flag or a variable, and where it is written.
type Setting struct {
	Text string
	At   model.Value
}

// IsInstallerKind reports whether a kind exists to install controllers, so that all its objects are
// worth reading. Deployments are too many for that, and are filtered with MentionsController.
func IsInstallerKind(gk model.GroupKind) bool {
	return gk.Group == operatorGroup || gk == turtlesProviderKind || gk == subscriptionKind || gk == clusterctlProviderKind
}

// MentionsController reports whether the text of a Deployment has the label, name or image of a known
// controller.
func MentionsController(text []byte) bool { return words.In(controllerWords(), text) }

// MayInstallController reports whether a text names a controller, or the API of an operator that installs one.
func MayInstallController(text string) bool {
	return words.In(controllerWords(), text) || words.In(operatorGroups, text)
}

var operatorGroups = words.New(operatorGroup, turtlesProviderKind.Group, subscriptionKind.Group, clusterctlProviderKind.Group)

// controllerWords are the labels, names and images of controllers.
var controllerWords = sync.OnceValue(func() *words.Set {
	patterns := []string{wellknown.ProviderLabel}
	for _, c := range provider.Controllers() {
		namespace, name, _ := strings.Cut(c.Deployment, "/")
		if !isUniqueName(name) {
			name = namespace
		}
		patterns = append(append(patterns, name), c.Images...)
	}
	var literalPrefixes []string
	for _, pattern := range patterns {
		if word, _, _ := strings.Cut(pattern, "*"); word != "" {
			literalPrefixes = append(literalPrefixes, word)
		}
	}
	return words.New(literalPrefixes...)
})

// isUniqueName reports whether a Deployment's name identifies it in any namespace, unlike a single word
// such as "operator".
func isUniqueName(name string) bool { return strings.Contains(name, "-") }

// DefaultObjects returns the objects that show a controller's release in a default installation: its
// Deployment, and clusterctl's inventory record.
func DefaultObjects(c *provider.Controller) []model.Reference {
	namespace, name, known := strings.Cut(c.Deployment, "/")
	if !known {
		return nil
	}
	return []model.Reference{
		{GroupKind: DeploymentKind, Namespace: namespace, Name: name},
		{GroupKind: clusterctlProviderKind, Namespace: namespace, Name: c.Name},
	}
}

// InstallsController reports whether an object installs a controller of machines.
func InstallsController(o *model.Object) bool { return controllerOf(o) != nil }

// Of returns the installation that an object describes, or nil if it installs no known controller.
func Of(o *model.Object) *Installation {
	c := controllerOf(o)
	if c == nil {
		return nil
	}
	in := &Installation{Controller: c, Object: o, Settings: map[string]Setting{}}
	switch o.GroupKind() {
	case DeploymentKind:
		in.readContainer(managerContainer(o.Get("spec", "template", "spec", "containers")), "image")
	case subscriptionKind:
		in.Build = []model.Value{o.Get("spec", "channel"), o.Get("spec", "startingCSV"), o.Get("spec", "source")}
	case clusterctlProviderKind:
		in.Version = version.ParseOrZero(o.Get("version").Text())
		in.Build = []model.Value{o.Get("version")}
	default:
		in.readProvider(o.Get("spec"))
	}
	return in
}

func controllerOf(o *model.Object) *provider.Controller {
	switch gk := o.GroupKind(); {
	case gk == DeploymentKind:
		return controllerOfDeployment(o)
	case gk == turtlesProviderKind:
		return providerOfType(o.Get("spec", "type").Text(), cmp.Or(o.Get("spec", "name").Text(), o.Name))
	case gk == clusterctlProviderKind:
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

// splitImage returns the last part of the repository, and the tag.
func splitImage(image string) (repository, tag string) {
	image, _, _ = strings.Cut(image, "@")
	repository, tag, _ = strings.Cut(path.Base(image), ":")
	return repository, tag
}

// readProvider reads the provider spec of the Cluster API Operator, which Rancher Turtles embeds.
func (in *Installation) readProvider(spec model.Value) {
	in.Version = version.ParseOrZero(spec.Get("version").Text())
	in.Build = []model.Value{spec.Get("version")}
	in.readContainer(managerContainer(spec.Get("deployment", "containers")), "imageUrl")
	in.Build = append(in.Build, spec.Get("fetchConfig", "url"), spec.Get("fetchConfig", "oci"))
	in.addSettings("", spec.Get("manager", "additionalArgs"))
	in.addSettings("feature gate ", spec.Get("manager", "featureGates"))
	in.addSettings("feature ", spec.Get("features"))
}

func (in *Installation) readContainer(container model.Value, imageField string) {
	image := container.Get(imageField)
	in.Build = append(in.Build, image)
	// A tag such as 4.19 or 20260101 is no release of a controller.
	if _, tag := splitImage(image.Text()); strings.Count(tag, ".") >= 2 && !version.ParseOrZero(tag).IsZero() {
		in.Version = version.ParseOrZero(tag)
	}

	// args is a map in the Cluster API Operator's objects, and a list in a Deployment.
	in.addSettings("", container.Get("args"))
	in.addArguments(slices.Concat(container.Get("command").Items(), container.Get("args").Items()))
	for _, variable := range container.Get("env").Items() {
		name := variable.Get("name").Text()
		if slices.ContainsFunc(in.Controller.Advisories, func(a *provider.Advisory) bool { return a.Setting == name }) {
			in.Settings[name] = Setting{variable.Canonical(func(string, model.Value) bool { return false }), variable}
		}
	}
}

func (in *Installation) addSettings(prefix string, settings model.Value) {
	for name, v := range settings.Fields() {
		in.Settings[prefix+name] = Setting{v.Text(), v}
	}
}

// addArguments records "--flag=value" and "--flag value" alike. Words before the first flag go under
// the empty name.
func (in *Installation) addArguments(arguments []model.Value) {
	flag := ""
	for _, argument := range arguments {
		value := argument.Text()
		if strings.HasPrefix(value, "-") {
			flag, value, _ = strings.Cut(value, "=")
		}
		in.Settings[flag] = Setting{strings.TrimSpace(in.Settings[flag].Text + " " + value), argument}
	}
}
