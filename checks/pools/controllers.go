package pools

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Controllers are those of Cluster API that run, as far as that is known.
type Controllers struct {
	// Version of their release, "" when only their age is known.
	Version string `json:"version,omitempty"`
	// Age compares them with the engine: Older, Same or Newer.
	Age string `json:"age"`
	// Basis says where that was read.
	Basis string `json:"basis"`
	// UpgradeRolls tells whether the release of the engine would replace machines
	// that are up to date for these controllers.
	UpgradeRolls nodepool.Answer `json:"upgradeRolls"`
}

// Ages of controllers.
const (
	Older = "older"
	Same  = "same"
	Newer = "newer"
)

var (
	managerKind   = model.GroupKind{Group: "apps", Kind: "Deployment"}
	inventoryKind = model.GroupKind{Group: "clusterctl." + clusterGroup, Kind: "Provider"}
	crdKind       = model.GroupKind{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}
)

const (
	providerLabel = clusterGroup + "/provider"
	releaseLabel  = "app.kubernetes.io/version"
	// hubLabel is on the CRDs of releases that serve v1beta2.
	hubLabel = clusterGroup + "/v1beta2"
)

// Managers are the Deployments of the controllers, as a release names them, by the
// kind of pool that they work on.
func Managers() map[model.GroupKind]model.Reference {
	return map[model.GroupKind]model.Reference{
		KubeadmPlaneKind:      {GroupKind: managerKind, Namespace: "capi-kubeadm-control-plane-system", Name: "capi-kubeadm-control-plane-controller-manager"},
		MachineDeploymentKind: {GroupKind: managerKind, Namespace: "capi-system", Name: "capi-controller-manager"},
	}
}

// providers are the labels of the same controllers, with the CRD that comes with them.
var providers = map[model.GroupKind]struct{ label, crd string }{
	KubeadmPlaneKind:      {"control-plane-kubeadm", "kubeadmcontrolplanes." + controlPlaneGroup},
	MachineDeploymentKind: {"cluster-api", "machinedeployments." + clusterGroup},
}

// controllers finds the release that works on a kind of pool; nil when nothing
// tells.
func (f *fleet) controllers(gk model.GroupKind) *Controllers {
	p, ours := providers[gk]
	if !ours {
		return nil
	}
	if f.Controllers != "" {
		return runs(f.Controllers, "as given")
	}

	for _, o := range f.List(managerKind, "") {
		if label, _ := o.Label(providerLabel); label != p.label && o.Reference() != Managers()[gk] {
			continue
		}
		if c := runs(managerRelease(o), "Deployment "+o.Namespace+"/"+o.Name); c != nil {
			return c
		}
	}

	for _, o := range f.List(inventoryKind, "") {
		if c := runs(o.Get("version").Text(), "Provider "+o.Namespace+"/"+o.Name); c != nil && o.Name == p.label {
			return c
		}
	}

	crd, ok := f.Get(crdKind, "", p.crd)
	if !ok {
		return nil
	}

	label, _ := crd.Label(releaseLabel)
	if c := runs(label, "CustomResourceDefinition "+crd.Name); c != nil {
		return c
	}
	if _, serves := crd.Label(hubLabel); !serves {
		return &Controllers{Age: Older, Basis: "CustomResourceDefinition " + crd.Name + " does not know v1beta2"}
	}
	return nil
}

// imageTag is a release as the tag of an image.
var imageTag = regexp.MustCompile(`:(v?\d+\.\d+\.\d+)`)

// managerRelease is the tag of the manager's image, or else the label of the
// Deployment.
func managerRelease(o *model.Object) string {
	for _, c := range o.Get("spec", "template", "spec", "containers").Items() {
		if tag := imageTag.FindStringSubmatch(c.Get("image").Text()); tag != nil && c.Get("name").Text() == "manager" {
			return tag[1]
		}
	}
	label, _ := o.Label(releaseLabel)
	return label
}

// runs compares a release with the engine; nil when the text is no release.
func runs(text, basis string) *Controllers {
	v := version.Read(text)
	if v.IsZero() {
		return nil
	}
	age := map[version.Order]string{version.Less: Older, version.Equal: Same, version.Greater: Newer}[version.Compare(v, version.Read(engine.Version), version.CoreOnly)]
	return &Controllers{Version: withV(text), Age: age, Basis: basis}
}

// is reports whether the controllers are known to have an age.
func (c *Controllers) is(age string) bool { return c != nil && c.Age == age }

// upgrade tells what the engine's release would do to the pool without any change.
// Releases differ in how they compare KubeadmConfigs, and in nothing else.
func (p *Pool) upgrade() {
	c := p.Controllers
	plane := p.Object.GroupKind() == KubeadmPlaneKind
	if c == nil {
		return
	}

	switch {
	case c.Age == Newer:
		c.UpgradeRolls = nodepool.Unknown
	case len(p.unasked) > 0:
		c.UpgradeRolls = nodepool.Yes
	case p.counted && !slices.ContainsFunc(p.machines, func(m *model.Object) bool { return plane && p.configOf(m) == nil }):
		c.UpgradeRolls = nodepool.No
	default:
		c.UpgradeRolls = nodepool.Unknown
	}
}
