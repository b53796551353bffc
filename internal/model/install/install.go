// Package install recognizes the objects that install a controller of machines.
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

const (
	operatorGroup = "operator.cluster.x-k8s.io"
	providerLabel = "cluster.x-k8s.io/provider"
)

// DeploymentKind is that of a controller's own workload.
var DeploymentKind = model.GroupKind{Group: "apps", Kind: "Deployment"}

var (
	turtlesKind      = model.GroupKind{Group: "turtles-capi.cattle.io", Kind: "CAPIProvider"}
	subscriptionKind = model.GroupKind{Group: "operators.coreos.com", Kind: "Subscription"}
	inventoryKind    = model.GroupKind{Group: "clusterctl.cluster.x-k8s.io", Kind: "Provider"}
)

// Installation is a controller as one object asks for it.
type Installation struct {
	Controller *provider.Controller
	Object     *model.Object
	// Version is zero if the object does not name a release.
	Version version.Version
	// Build are the fields that choose the code to run, the most telling first.
	Build []model.Value
	// Settings are flags, feature gates and the variables that advisories name. They may be secret.
	Settings map[string]Setting
}

// Setting is the value of a flag or a variable, and where it is written.
type Setting struct {
	Text string
	At   model.Value
}

// Reads reports whether all objects of a kind are worth reading. Deployments are too many:
// see Mentioned.
func Reads(gk model.GroupKind) bool {
	return gk.Group == operatorGroup || gk == turtlesKind || gk == subscriptionKind || gk == inventoryKind
}

// Mentioned reports whether the text of a Deployment may be that of a controller.
func Mentioned(text []byte) bool { return words.In(controllerWords(), text) }

// MayDefine reports whether a text names a controller, or the API of an operator that installs one.
func MayDefine(text string) bool {
	return words.In(controllerWords(), text) || words.In(operatorGroups, text)
}

var operatorGroups = words.New(operatorGroup, turtlesKind.Group, subscriptionKind.Group, inventoryKind.Group)

// controllerWords are the labels, names and images of controllers.
var controllerWords = sync.OnceValue(func() *words.Set {
	patterns := []string{providerLabel}
	for _, c := range provider.Controllers() {
		namespace, name, _ := strings.Cut(c.Deployment, "/")
		if !isDistinctive(name) {
			name = namespace
		}
		patterns = append(append(patterns, name), c.Images...)
	}
	var fixed []string
	for _, pattern := range patterns {
		if word, _, _ := strings.Cut(pattern, "*"); word != "" {
			fixed = append(fixed, word)
		}
	}
	return words.New(fixed...)
})

// isDistinctive reports whether a Deployment's name identifies it in any namespace.
func isDistinctive(name string) bool { return strings.Contains(name, "-") }

// DefaultObjects show the release of a controller in a default installation: its
// Deployment, and clusterctl's record of it.
func DefaultObjects(c *provider.Controller) []model.Reference {
	namespace, name, known := strings.Cut(c.Deployment, "/")
	if !known {
		return nil
	}
	return []model.Reference{
		{GroupKind: DeploymentKind, Namespace: namespace, Name: name},
		{GroupKind: inventoryKind, Namespace: namespace, Name: c.Name},
	}
}

// Defines reports whether an object installs a controller of machines.
func Defines(o *model.Object) bool { return controllerOf(o) != nil }

// Of reads an object for which Defines is true, and is nil for any other.
func Of(o *model.Object) *Installation {
	c := controllerOf(o)
	if c == nil {
		return nil
	}
	in := &Installation{Controller: c, Object: o, Settings: map[string]Setting{}}
	switch o.GroupKind() {
	case DeploymentKind:
		in.readContainer(manager(o.Get("spec", "template", "spec", "containers")), "image")
	case subscriptionKind:
		in.Build = []model.Value{o.Get("spec", "channel"), o.Get("spec", "startingCSV"), o.Get("spec", "source")}
	case inventoryKind:
		in.Version, in.Build = version.Read(o.Get("version").Text()), []model.Value{o.Get("version")}
	default:
		in.readProvider(o.Get("spec"))
	}
	return in
}

func controllerOf(o *model.Object) *provider.Controller {
	switch gk := o.GroupKind(); {
	case gk == DeploymentKind:
		return deployed(o)
	case gk == turtlesKind:
		return providerOfType(o.Get("spec", "type").Text(), cmp.Or(o.Get("spec", "name").Text(), o.Name))
	case gk == inventoryKind:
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

var labelPrefixes = map[string]string{
	"bootstrap": "bootstrap-", "controlplane": "control-plane-", "infrastructure": "infrastructure-", "runtimeextension": "runtime-extension-",
}

func providerOfType(providerType, name string) *provider.Controller {
	providerType = strings.ToLower(providerType)
	if providerType == "core" {
		return provider.ControllerLabelled("cluster-api")
	}
	prefix, managesMachines := labelPrefixes[providerType]
	if !managesMachines {
		return nil
	}
	// With its own fetchConfig an object can have any name, such as kubeadm-control-plane.
	name = strings.TrimSuffix(strings.TrimPrefix(name, prefix), "-"+strings.TrimSuffix(prefix, "-"))
	return provider.ControllerLabelled(prefix + name)
}

// deployed identifies a Deployment by its label, else by its name, else by its image.
func deployed(o *model.Object) *provider.Controller {
	repository, _ := splitImage(manager(o.Get("spec", "template", "spec", "containers")).Get("image").Text())
	if label, labelled := o.Label(providerLabel); labelled {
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
		if name != "" && o.Name == name && (isDistinctive(name) || o.Namespace == namespace) {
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

// manager is the container that runs the controller.
func manager(containers model.Value) model.Value {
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

// readProvider reads the operator's provider spec, which Turtles embeds.
func (in *Installation) readProvider(spec model.Value) {
	in.Version = version.Read(spec.Get("version").Text())
	in.Build = []model.Value{spec.Get("version")}
	in.readContainer(manager(spec.Get("deployment", "containers")), "imageUrl")
	in.Build = append(in.Build, spec.Get("fetchConfig", "url"), spec.Get("fetchConfig", "oci"))
	in.addSettings("", spec.Get("manager", "additionalArgs"))
	in.addSettings("feature gate ", spec.Get("manager", "featureGates"))
	in.addSettings("feature ", spec.Get("features"))
}

func (in *Installation) readContainer(container model.Value, imageField string) {
	image := container.Get(imageField)
	in.Build = append(in.Build, image)
	// A tag such as 4.19 or 20260101 is no release of a controller.
	if _, tag := splitImage(image.Text()); strings.Count(tag, ".") >= 2 && !version.Read(tag).IsZero() {
		in.Version = version.Read(tag)
	}
	in.addSettings("", container.Get("args")) // a map in the operator's objects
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

// addArguments reads "--flag=value" and "--flag value" alike. Words before the first flag have no name.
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
