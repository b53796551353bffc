package pools

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Controllers describes the release of the Cluster API controllers that run in the cluster.
type Controllers struct {
	// Version is empty if only Age is known.
	Version string `json:"version,omitempty"`
	// Age compares the release with the engine (the Cluster API code built into this tool): Older, Same
	// or Newer.
	Age string `json:"age"`
	// Basis says where that was read.
	Basis string `json:"basis"`
	// UpgradeRolls is whether an upgrade to the engine's release would replace machines that these
	// controllers consider up to date.
	UpgradeRolls nodepool.Answer `json:"upgradeRolls"`
}

// Ages of controllers.
const (
	Older = "older"
	Same  = "same"
	Newer = "newer"
)

const (
	// v1beta2Label is on the CRDs of releases that serve v1beta2.
	v1beta2Label = wellknown.ClusterAPIGroup + "/v1beta2"
)

// Managers returns the default Deployment of the controller for each kind of pool.
func Managers() map[model.GroupKind]model.Reference {
	return map[model.GroupKind]model.Reference{
		model.KubeadmControlPlaneKind: {GroupKind: model.DeploymentKind, Namespace: "capi-kubeadm-control-plane-system", Name: "capi-kubeadm-control-plane-controller-manager"},
		model.MachineDeploymentKind:   {GroupKind: model.DeploymentKind, Namespace: "capi-system", Name: "capi-controller-manager"},
	}
}

// providers has the provider label and the CRD of the same controllers.
var providers = map[model.GroupKind]struct{ label, crd string }{
	model.KubeadmControlPlaneKind: {"control-plane-kubeadm", "kubeadmcontrolplanes." + wellknown.ControlPlaneGroup},
	model.MachineDeploymentKind:   {"cluster-api", "machinedeployments." + wellknown.ClusterAPIGroup},
}

// detectControllers returns the release of the controller for a kind of pool, or nil if the input does
// not show it. It tries the user's option, the controller's Deployment, clusterctl's inventory and the
// CRD.
func (index *indexedInput) detectControllers(gk model.GroupKind) *Controllers {
	provider, known := providers[gk]
	if !known {
		return nil
	}
	if index.Controllers != "" {
		return controllersOfRelease(index.Controllers, "as given")
	}

	for _, o := range index.List(model.DeploymentKind, "") {
		if label, _ := o.Label(wellknown.ProviderLabel); label != provider.label && o.Reference() != Managers()[gk] {
			continue
		}
		if c := controllersOfRelease(managerRelease(o), "Deployment "+o.Namespace+"/"+o.Name); c != nil {
			return c
		}
	}

	for _, o := range index.List(model.ClusterctlProviderKind, "") {
		if c := controllersOfRelease(o.Get("version").Text(), "Provider "+o.Namespace+"/"+o.Name); c != nil && o.Name == provider.label {
			return c
		}
	}

	crd, ok := index.Get(model.CRDKind, "", provider.crd)
	if !ok {
		return nil
	}

	label, _ := crd.Label(wellknown.AppVersionLabel)
	if c := controllersOfRelease(label, "CustomResourceDefinition "+crd.Name); c != nil {
		return c
	}
	if _, serves := crd.Label(v1beta2Label); !serves {
		return &Controllers{Age: Older, Basis: "CustomResourceDefinition " + crd.Name + " does not know v1beta2"}
	}
	return nil
}

// imageTag matches a release in the tag of an image.
var imageTag = regexp.MustCompile(`:(v?\d+\.\d+\.\d+)`)

// managerRelease is the tag of the manager's image, or else the label of the
// Deployment.
func managerRelease(o *model.Object) string {
	for _, c := range o.Get("spec", "template", "spec", "containers").Items() {
		if tag := imageTag.FindStringSubmatch(c.Get("image").Text()); tag != nil && c.Get("name").Text() == "manager" {
			return tag[1]
		}
	}
	label, _ := o.Label(wellknown.AppVersionLabel)
	return label
}

// controllersOfRelease returns nil if release is not a version.
func controllersOfRelease(release, basis string) *Controllers {
	v := version.ParseOrZero(release)
	if v.IsZero() {
		return nil
	}
	age := map[version.Order]string{version.Less: Older, version.Equal: Same, version.Greater: Newer}[version.Compare(v, version.ParseOrZero(engine.Version), version.CoreOnly)]
	return &Controllers{Version: withVPrefix(release), Age: age, Basis: basis}
}

// controllersMatchEngine reports whether the running controllers are known to be of the built-in release.
func (p *Pool) controllersMatchEngine() bool { return p.Controllers.hasAge(Same) }

func (c *Controllers) hasAge(age string) bool { return c != nil && c.Age == age }

// predictControllerUpgrade sets UpgradeRolls. Releases of Cluster API compare KubeadmConfigs differently,
// so an upgrade of the controllers alone can replace machines. It will if the engine finds a difference
// on a Machine that the running controllers call up to date.
func (p *Pool) predictControllerUpgrade() {
	c := p.Controllers
	isKubeadm := p.Object.GroupKind() == model.KubeadmControlPlaneKind
	if c == nil {
		return
	}

	lacksConfig := func(m *model.Object) bool { return isKubeadm && p.kubeadmConfigOf(m) == nil }
	switch {
	case c.Age == Newer:
		c.UpgradeRolls = nodepool.Unknown
	case len(p.comparison.fieldsOutdatedOnlyForEngine) > 0:
		c.UpgradeRolls = nodepool.Yes
	case p.comparison.countedAllOutdated && !slices.ContainsFunc(p.machines, lacksConfig):
		c.UpgradeRolls = nodepool.No
	default:
		c.UpgradeRolls = nodepool.Unknown
	}
}
