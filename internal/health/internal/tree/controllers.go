package tree

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

type installedController struct {
	*provider.Controller
	deployment model.Reference
}

func (r *Relations) addController(deployment *model.Object) {
	label, _ := deployment.Label(wellknown.ProviderLabel)
	if c := provider.ControllerLabelled(label); c != nil {
		r.controllers = append(r.controllers, installedController{c, deployment.Reference()})
	}
}

// ControllerOf names the Deployment that reconciles an object, such as capv-system/capv-controller-manager
// for a VSphereMachine. Advice points at its logs. The result is zero if the controller is not known.
func (t *Tree) ControllerOf(o model.Reference) model.Reference {
	group := o.Group

	// Each hosted cluster runs its own Cluster API.
	isHosted := t.IsNodePool() || t.isHostedCluster()
	if isHosted && group == wellknown.ClusterAPIGroup {
		return referenceIfNamed(model.DeploymentKind, o.Namespace, "cluster-api")
	}
	ofProvider := strings.HasSuffix(group, wellknown.ClusterAPIGroup) || strings.HasPrefix(group, "capi-provider.")
	if isHosted && ofProvider {
		return referenceIfNamed(model.DeploymentKind, o.Namespace, "capi-provider")
	}
	if group == wellknown.HyperShiftGroup && o.Kind == "HostedControlPlane" {
		return referenceIfNamed(model.DeploymentKind, o.Namespace, "control-plane-operator")
	}

	relations := t.in.Relations
	deployment, known := relations.reconcilers.Load(o.GroupKind)
	if !known {
		deployment = relations.findController(o.Kind, group)
		relations.reconcilers.Store(o.GroupKind, deployment)
	}
	return deployment.(model.Reference)
}

func (r *Relations) findController(kind, group string) model.Reference {
	if group == wellknown.ClusterAPIGroup {
		kind = "MachineDeployment" // one controller has all core kinds
	}
	if group == wellknown.HyperShiftGroup && kind == "HostedCluster" {
		kind = "NodePool" // HyperShift's operator reconciles both.
	}
	for _, c := range r.controllers {
		if reconciles(c.Controller, kind, group) {
			return c.deployment
		}
	}

	// The input lacks it, so assume the provider's default installation.
	namespace, name, _ := strings.Cut(defaultDeployment(kind, group), "/")
	return referenceIfNamed(model.DeploymentKind, namespace, name)
}

func defaultDeployment(kind, group string) string {
	for _, c := range provider.Controllers() {
		if c.Deployment != "" && reconciles(c, kind, group) {
			return c.Deployment
		}
	}
	return provider.DefaultDeployment(kind)
}

// reconciles reports whether c manages the kind. A bootstrap provider never manages a control plane.
func reconciles(c *provider.Controller, kind, group string) bool {
	if strings.HasPrefix(group, "controlplane.") && strings.HasPrefix(c.Name, "bootstrap-") {
		return false
	}
	return c.ManagesAny([]string{kind})
}

// ControllersNeededBy names the Deployments without which an object of the pool does not advance.
func (t *Tree) ControllersNeededBy(o *model.Object) []model.Reference {
	refs := make([]model.Reference, 0, 2+len(conditions.HostedComponents))
	refs = append(refs, t.ControllerOf(o.Reference()), t.ControllerOf(t.Pool.Reference()))
	if t.IsNodePool() && t.ClusterAPIPool != nil {
		for _, name := range conditions.HostedComponents {
			refs = append(refs, referenceIfNamed(model.DeploymentKind, t.ClusterAPIPool.Namespace, name))
		}
	}
	return refs
}

// Controller reads a controller's Deployment, or returns nil if the input lacks it. Build skips
// Deployments, because the cause decides which one matters.
func (t *Tree) Controller(ref model.Reference) *Object {
	source, found := t.in.Snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
	if !found {
		return nil
	}
	return t.ObjectFor(source)
}
