package provider

import (
	"cmp"
	"fmt"
	"io/fs"
	gopath "path"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// Controller is an entry of a file in controllers/: a component that manages machines.
type Controller struct {
	// Name is the value of the label cluster.x-k8s.io/provider, and Labels are its other values.
	Name   string   `json:"name"`
	Labels []string `json:"labels"`
	// Aliases are names for the command line. Controllers that are released together share one.
	Aliases []string `json:"aliases"`
	// Images are patterns for the last part of the image's repository.
	Images []string `json:"images"`
	// Deployment is NAMESPACE/NAME in a default installation.
	Deployment string `json:"deployment"`
	// Subscriptions are the OLM packages that install it.
	Subscriptions []string `json:"subscriptions"`
	// Manages are patterns for the kind of a pool, of its infrastructure or of its bootstrap
	// configuration, in any case. ClusterClass stands for every pool of a topology.
	Manages []string `json:"manages"`
	// Reviewed is the newest release whose changes were checked for advisories, if any. For a distribution, it is
	// the newest one that Bundles describe.
	Reviewed string `json:"reviewed"`
	// Repository is OWNER/NAME of the GitHub repository in which Reviewed is a tag.
	Repository string `json:"repository"`
	// PatchesMayRoll is true if a patch release has once replaced machines, so that each one needs a review.
	PatchesMayRoll bool `json:"patchesMayRoll"`
	// NoMachinePools is true for an infrastructure provider that has no kind of MachinePool.
	NoMachinePools bool        `json:"noMachinePools"`
	Advisories     []*Advisory `json:"advisories"`
	// Additions are the API versions that earlier releases do not serve yet.
	Additions []*Addition `json:"additions"`
	// Removals are the API versions that later releases no longer serve.
	Removals []*Removal `json:"removals"`
	// Bundles are the controllers that a distribution installs with each of its releases.
	Bundles []*BundledController `json:"bundles"`
}

// BundledController is a controller that comes with a distribution such as k0rdent.
type BundledController struct {
	// Controller is its Name here, and Component its name in the distribution, or "" for Cluster API itself.
	Controller string `json:"controller"`
	Component  string `json:"component"`
	// Versions maps a release of the distribution to the controller's version. A minor, such as v1.2, stands
	// for those of its releases that are not listed.
	Versions map[string]string `json:"versions"`
}

// VersionIn returns the controller's version in a release of the distribution. It is zero if that is unknown.
func (b *BundledController) VersionIn(release version.Version) version.Version {
	minor := fmt.Sprintf("v%d.%d", release.Major(), release.Minor())
	return version.ParseOrZero(cmp.Or(b.Versions["v"+strings.TrimPrefix(release.Core(), "v")], b.Versions[minor]))
}

// Addition is the start of an API version.
type Addition struct {
	APIVersion string `json:"apiVersion"`
	// Kinds are patterns for the controller's kinds in that group.
	Kinds []string `json:"kinds"`
	// In is the first release with the API version.
	In string `json:"in"`
}

// AdditionOf finds the controller that began to serve an API version of a kind. Both are nil if none is known.
func AdditionOf(apiVersion, kind string) (*Controller, *Addition) {
	for _, c := range Controllers() {
		for _, a := range c.Additions {
			if a.APIVersion == apiVersion && matchesAny(a.Kinds, kind) {
				return c, a
			}
		}
	}
	return nil, nil
}

// Removal is the end of an API version.
type Removal struct {
	APIVersion string `json:"apiVersion"`
	// Kinds are patterns that limit the removal within a group that providers share. Empty means all kinds.
	Kinds []string `json:"kinds"`
	// In is the first release without the API version, and Use is the version to migrate to.
	In  string `json:"in"`
	Use string `json:"use"`
}

// Covers reports whether a kind of the group is affected.
func (r *Removal) Covers(kind string) bool { return len(r.Kinds) == 0 || matchesAny(r.Kinds, kind) }

// Controllers lists the described controllers by name. Callers must not modify them.
func Controllers() []*Controller { return builtinControllers() }

var builtinControllers = sync.OnceValue(func() []*Controller {
	list, err := loadControllers(dataFiles)
	if err != nil {
		panic(err) // the files are embedded, and the tests load them
	}
	return list
})

func loadControllers(fsys fs.FS) ([]*Controller, error) {
	names, err := fs.Glob(fsys, "controllers/*.yaml")
	if err != nil {
		return nil, err
	}
	var all []*Controller
	for _, name := range names {
		text, err := fs.ReadFile(fsys, name)
		if err != nil {
			return nil, err
		}
		var list []*Controller
		if err := yaml.UnmarshalStrict(text, &list); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if err := embedded.CheckNotEmpty(name, list); err != nil {
			return nil, err
		}
		all = append(all, list...)
	}
	slices.SortFunc(all, func(a, b *Controller) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// ControllerLabelled finds a controller by its provider label, such as infrastructure-aws.
// It is nil for providers that manage no machines.
func ControllerLabelled(label string) *Controller {
	for _, c := range Controllers() {
		if c.Name == label || slices.Contains(c.Labels, label) {
			return c
		}
	}
	// clusterctl writes runtime-extension-NAME, and the chart of Nutanix runtime-extensions-nutanix.
	if strings.HasPrefix(label, "runtime-extension") {
		return &Controller{Name: label, Manages: []string{"ClusterClass"}}
	}
	for _, prefix := range []string{"infrastructure-", "control-plane-", "bootstrap-"} {
		if name, ok := strings.CutPrefix(label, prefix); ok {
			// clusterctl names many providers ORGANIZATION-NAME.
			return &Controller{Name: label, Manages: []string{name[strings.LastIndex(name, "-")+1:] + "*"}}
		}
	}
	return nil
}

// ControllersCalled lists the controllers that have the given name, alias or label.
func ControllersCalled(name string) []*Controller {
	var out []*Controller
	for _, c := range Controllers() {
		if c.Name == name || slices.Contains(c.Aliases, name) || slices.Contains(c.Labels, name) {
			out = append(out, c)
		}
	}
	return out
}

// ManagesAny reports whether the controller works on one of the kinds.
func (c *Controller) ManagesAny(kinds []string) bool { return matchesAny(c.Manages, kinds...) }

// IsUnreviewed reports whether a release is newer than Reviewed. It is false if either is unknown.
func (c *Controller) IsUnreviewed(release version.Version) bool {
	reviewed := version.ParseOrZero(c.Reviewed)
	return !release.IsZero() && !reviewed.IsZero() && version.Newer(release, reviewed, version.CoreOnly)
}

// HostsControlPlanesOnly reports whether the controller's described kinds, apart from their templates, are
// all control planes without machines.
func (c *Controller) HostsControlPlanesOnly() bool {
	hostsSome := false
	for key, k := range builtinCatalog().kinds {
		switch {
		case !matchesAny(c.Manages, key.kind), k.Role == RoleTemplate && strings.HasSuffix(key.kind, "ControlPlaneTemplate"):
		case k.Role != RoleHosted:
			return false
		default:
			hostsSome = true
		}
	}
	return hostsSome
}

// AdvisorySettings lists the flags and variables that the controller's advisories name.
func (c *Controller) AdvisorySettings() []string {
	var names []string
	for _, a := range c.Advisories {
		if a.Setting != "" && !slices.Contains(names, a.Setting) {
			names = append(names, a.Setting)
		}
	}
	return names
}

// HasAdvisoryFor reports whether an advisory names a flag or variable.
func (c *Controller) HasAdvisoryFor(setting string) bool {
	return slices.Contains(c.AdvisorySettings(), setting)
}

// HasImage reports whether name, the last part of an image's repository, belongs to the controller.
func (c *Controller) HasImage(name string) bool { return matchesAny(c.Images, name) }

func matchesAny(patterns []string, names ...string) bool {
	for _, pattern := range patterns {
		for _, name := range names {
			if ok, _ := gopath.Match(strings.ToLower(pattern), strings.ToLower(name)); ok {
				return true
			}
		}
	}
	return false
}
