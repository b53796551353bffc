package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// The references of a MachinePool or MachineDeployment.
var (
	InfrastructurePath = []string{"spec", "template", "spec", "infrastructureRef"}
	bootstrapPath      = []string{"spec", "template", "spec", "bootstrap", "configRef"}
)

// TemplateRefs lists the paths at which pools and control planes refer to their templates.
func TemplateRefs() [][]string {
	return append([][]string{InfrastructurePath, bootstrapPath}, provider.TemplateRefs()...)
}

// compareMachinePool returns the outcome for a MachinePool without a topology. Its provider replaces
// the instances, and may react to an edit of any of four objects: the MachinePool, its infrastructure
// (such as an AWSMachinePool), its bootstrap configuration, and the cluster settings that it inherits.
func (m *assessment) compareMachinePool(p *pool) outcome {
	c := &providerChange{description: providerOf(p.new)}
	// trackObject decodes the old and the new object, and notes their edits as possible causes.
	c.old.MachinePool, c.new.MachinePool = m.trackObject(c, p.old, p.new)
	oldRef := p.old.Get(InfrastructurePath...)
	newRef := p.new.Get(InfrastructurePath...)
	if model.RefKind(oldRef) != model.RefKind(newRef) || oldRef.Get("name").Text() != newRef.Get("name").Text() {
		c.description = genericMachinePool() // the pool gets a new instance group, whatever the provider
		return m.compareWithProvider(p, c)
	}

	oldInfra := m.oldStore.resolve(p.new, InfrastructurePath...)
	infra := m.newStore.resolve(p.new, InfrastructurePath...)
	oldSettings, newSettings := m.clusterSettings(m.oldStore, p.new), m.clusterSettings(m.newStore, p.new)
	c.old.Cluster, c.new.Cluster = m.trackObject(c, oldSettings, newSettings)
	oldBootstrap, newBootstrap := m.oldStore.resolve(p.new, bootstrapPath...), m.newStore.resolve(p.new, bootstrapPath...)
	c.old.BootstrapConfig, c.new.BootstrapConfig = m.trackObject(c, oldBootstrap, newBootstrap)
	c.old.Object, c.new.Object = m.trackObject(c, oldInfra, infra)

	infraSelectsImage := c.description.ImageField != ""
	imageUnknown := infra == nil && infraSelectsImage
	if imageUnknown {
		c.description = genericMachinePool() // the provider's rules would treat the missing object as empty
	}
	result := m.withUserDataEdits(m.compareWithProvider(p, c), p)
	result = m.withVariableEdits(result, p)
	if result.rolls == No && newBootstrap != nil && newBootstrap.Kind == "NodeadmConfig" && c.description.FollowsBootstrapConfig(c.new.Object) {
		result = m.withServiceCIDR(result, p)
	}

	p.infrastructure = infra
	changesVersion := versionsDiffer(c.old.MachinePool, c.new.MachinePool)
	if changesVersion { // a pool that names a fixed image keeps it, which a rule reports
		p.fixedImageField = c.description.FixedImage(c.old.Object, c.new.Object)
	}
	return m.checkInfrastructure(result, p, infrastructureChange{old: oldInfra, new: infra, imageUnknown: imageUnknown, withNewVersion: changesVersion})
}

// infrastructureChange is what is known of a MachinePool's infrastructure object.
type infrastructureChange struct {
	old, new       *model.Object // nil if missing
	imageUnknown   bool          // the object selects the image, but is missing
	withNewVersion bool          // the MachinePool's Kubernetes version changes too
}

// checkInfrastructure corrects a result that relies on an infrastructure object which is defined twice,
// missing or refused, or which has an unresolved variable.
func (m *assessment) checkInfrastructure(result outcome, p *pool, infra infrastructureChange) outcome {
	newRef := p.new.Get(InfrastructurePath...)
	inputInfra, _ := m.New.Get(model.RefKind(newRef), p.Namespace, newRef.Get("name").Text())
	if note, ambiguous := m.ambiguityNote(inputInfra); ambiguous {
		return result.inDoubt(note)
	}
	name := newRef.Get("kind").Text() + " " + newRef.Get("name").Text()
	switch {
	case infra.imageUnknown && result.rolls == Yes:
		return result.inDoubt(model.NotEvaluated{
			ID:      "provider",
			Because: "whether the pool rolls depends on the image in " + name + ", which is in neither the input nor the base",
			How:     "add " + name + " to --base",
		})
	case infra.new == nil:
		return result
	case m.isObjectRefused(infra.new) && result.rolls == No:
		// Admission rejects only the infrastructure object, so the pool has no refusals of its own.
		return refused(nil).because(result.causes).scheduled(result.due, result.how)
	case infra.old == nil:
		return result.inDoubt(model.NotEvaluated{
			ID:      "provider",
			Because: name + " is not in the base",
			How:     "add " + name + " to --base",
		})
	case result.rolls == Yes && !infra.withNewVersion: // the infrastructure alone causes the rollout
		// An unresolved variable puts that in doubt, unless it is a version that both sides share,
		// such as ${KUBERNETES_VERSION}.
		before, after := withPlaceholderVersions(infra.old, infra.new)
		if note, incomparable := model.WhyIncomparable(before, after); incomparable {
			return result.inDoubt(note)
		}
	}
	return result
}

// clusterSettings returns the object that a pool inherits settings from: the managed control plane, or
// else the Cluster's infrastructure.
func (m *assessment) clusterSettings(store *objectStore, pool *model.Object) *model.Object {
	cluster := m.newStore.find(model.ClusterKind, pool.Namespace, m.clusterIndex.Of(pool))
	if cluster == nil {
		return nil
	}
	if provider.IsManaged(cluster.Get("spec", "controlPlaneRef", "kind").Text()) {
		return store.resolve(cluster, "spec", "controlPlaneRef")
	}
	return store.resolve(cluster, "spec", "infrastructureRef")
}

func providerOf(machinePool *model.Object) *provider.Kind {
	gk := model.RefKind(machinePool.Get(InfrastructurePath...))
	return provider.MachinePool(gk.Group, gk.Kind)
}

// genericMachinePool returns the rules of Cluster API's contract, which hold for any provider.
func genericMachinePool() *provider.Kind { return provider.MachinePool("", "") }
