// Package install recognizes the objects that install a controller of Cluster API, a provider or HyperShift.
package install

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

const operatorGroup = "operator.cluster.x-k8s.io"

// JobKind is the kind that may run an installer.
var JobKind = model.GroupKind{Group: "batch", Kind: "Job"}

// ReleaseEvidence is the id of the "not evaluated" note about a controller whose release or settings
// are not visible.
const ReleaseEvidence = "controller-release"

var (
	configMapKind       = model.GroupKind{Kind: "ConfigMap"}
	managementKind      = model.GroupKind{Group: wellknown.K0rdentGroup, Kind: "Management"}
	turtlesProviderKind = model.GroupKind{Group: wellknown.TurtlesGroup, Kind: "CAPIProvider"}
	subscriptionKind    = model.GroupKind{Group: wellknown.OLMGroup, Kind: "Subscription"}
)

// Form is the way in which an object installs a controller.
type Form int

// The forms.
const (
	// ProviderObject is an object from which an operator or clusterctl installs the controller.
	ProviderObject Form = iota
	// Workload is the controller's own Deployment.
	Workload
	// InstallJob is a Job that runs `hypershift install`.
	InstallJob
	// InstallFlags and ImageOverrides are the ConfigMaps with which the multicluster engine runs that command.
	InstallFlags
	ImageOverrides
	// Distribution is an object that installs a set of controllers, such as k0rdent's Management.
	Distribution
)

// Installation is the version and the settings with which an object installs a controller. A new release
// or flag of a controller can replace machines although no pool was edited, so rules compare the
// installations before and after a change.
type Installation struct {
	Controller *provider.Controller
	Object     *model.Object
	Form       Form
	// Version is zero if the object does not name a release.
	Version version.Version
	// versionBesideVendorTag is what the other fields say, if Version comes from a tag such as v2.11.2_vendor.1.
	versionBesideVendorTag *version.Version
	// Build has the fields that select the code to run, such as the image. The most informative comes first.
	Build []Setting
	// Settings has the flags and feature gates, and those environment variables that matter for a known
	// upgrade problem (an advisory). The values may be secret.
	Settings map[string]Setting
	// HasUnresolvedArguments is true if a script passes a variable that may hold further settings.
	HasUnresolvedArguments bool

	configMaps ConfigMaps
}

// SetsContainer reports whether the object gives the image or the arguments of the controller's container.
func (in *Installation) SetsContainer() bool {
	return in.Form != ProviderObject && in.Form != Distribution
}

// SingletonName names what a management cluster has only once, so that two installations with the same
// result must be in different clusters. That is the controller, or a ConfigMap that only adjusts it.
func (in *Installation) SingletonName() string {
	if in.IsAddOnSetting() { // InstallFlags or ImageOverrides
		return in.Object.Namespace + "/" + in.Object.Name
	}
	return in.Controller.Name
}

// Setting is the value of a flag or a variable, and where it is written.
type Setting struct {
	// Text is the setting as written. Users' approvals store its digest.
	Text string
	// Value is normalized for comparison, so that reordering a list is no change.
	Value string
	At    model.Value
}

// unresolvedMark is in every value that is known only at run time. A shell variable such as $IMAGE has it
// by itself, and markUnresolved adds it to other such values.
const unresolvedMark = "$"

func markUnresolved(value string) string { return unresolvedMark + value }

// IsResolved reports whether the manifest shows the value that the controller gets.
func (s Setting) IsResolved() bool { return !strings.Contains(s.Value, unresolvedMark) }

func settingAt(v model.Value) Setting { return Setting{Text: v.Text(), Value: v.Text(), At: v} }

// DefaultObjects returns the objects that show a controller's release in a default installation: its
// Deployment, and clusterctl's inventory record.
func DefaultObjects(c *provider.Controller) []model.Reference {
	namespace, name, known := strings.Cut(c.Deployment, "/")
	if !known {
		return nil
	}
	return []model.Reference{
		{GroupKind: model.DeploymentKind, Namespace: namespace, Name: name},
		{GroupKind: model.ClusterctlProviderKind, Namespace: namespace, Name: c.Name},
	}
}

// Of returns the installation that an object describes, or nil if it installs no known controller.
func Of(o *model.Object) *Installation { return WithConfigMaps(o, nil) }

// WithConfigMaps is like Of, but also reads the variables that a container takes from ConfigMaps.
func WithConfigMaps(o *model.Object, configMaps ConfigMaps) *Installation {
	c := controllerOf(o)
	if c == nil {
		return nil
	}
	in := &Installation{Controller: c, Object: o, Form: ProviderObject, Settings: map[string]Setting{}, configMaps: configMaps}
	switch o.GroupKind() {
	case model.DeploymentKind:
		in.Form = Workload
		in.readContainer(managerContainer(o.Get("spec", "template", "spec", "containers")), "image")
	case JobKind:
		in.Form = InstallJob
		in.readInstallJob(expandsVariable)
	case configMapKind:
		if o.Name == installFlagsName {
			in.Form = InstallFlags
			in.readInstallFlags()
		} else {
			in.Form = ImageOverrides
			in.readImageOverrides()
		}
	case managementKind:
		in.Form = Distribution
		in.readManagement(o.Get("spec"))
	case subscriptionKind:
		in.Build = []Setting{settingAt(o.Get("spec", "channel")), settingAt(o.Get("spec", "startingCSV")), settingAt(o.Get("spec", "source"))}
	case model.ClusterctlProviderKind:
		in.Version = version.ParseOrZero(o.Get("version").Text())
		in.Build = []Setting{settingAt(o.Get("version"))}
	default: // a provider of the Cluster API Operator or of Rancher Turtles
		in.readProvider(o.Get("spec"))
	}
	return in
}
