package compare

import (
	"cmp"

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

func providerOf(machinePool *model.Object) *provider.Kind {
	gk := model.RefKind(machinePool.Get(InfrastructurePath...))
	return provider.MachinePool(gk.Group, gk.Kind)
}

// genericMachinePool returns the rules of Cluster API's contract, which hold for any provider.
func genericMachinePool() *provider.Kind { return provider.MachinePool("", "") }

// compareMachinePool returns the outcome for a MachinePool without a topology. Its provider replaces
// the instances, and may react to an edit of any of four objects: the MachinePool, its infrastructure
// (such as an AWSMachinePool), its bootstrap configuration, and the cluster settings that it inherits.
func (m *assessment) compareMachinePool(p *pool) outcome {
	c := &providerChange{description: providerOf(p.new)}
	c.old.MachinePool, c.new.MachinePool = m.trackObject(c, p.old, p.new)
	oldRef := p.old.Get(InfrastructurePath...)
	newRef := p.new.Get(InfrastructurePath...)
	if model.RefKind(oldRef) != model.RefKind(newRef) || oldRef.Get("name").Text() != newRef.Get("name").Text() {
		c.description = genericMachinePool() // the pool gets a new instance group, whatever the provider
		return m.compareWithProvider(p, c)
	}

	oldInfra := m.oldStore.resolve(p.new, InfrastructurePath...)
	infra := m.newStore.resolve(p.new, InfrastructurePath...)
	c.old.Cluster, c.new.Cluster = m.trackObject(c, m.clusterSettings(m.oldStore, p.new), m.clusterSettings(m.newStore, p.new))
	c.old.BootstrapConfig, c.new.BootstrapConfig = m.trackObject(c, m.oldStore.resolve(p.new, bootstrapPath...), m.newStore.resolve(p.new, bootstrapPath...))
	c.old.Object, c.new.Object = m.trackObject(c, oldInfra, infra)

	imageUnknown := infra == nil && c.description.ImageField != ""
	if imageUnknown {
		c.description = genericMachinePool() // the provider's rules would treat the missing object as empty
	}
	result := m.compareWithProvider(p, c)

	p.infrastructure = infra
	changesVersion := versionsDiffer(c.old.MachinePool, c.new.MachinePool)
	if changesVersion {
		p.fixedImageField = c.description.FixedImage(c.old.Object, c.new.Object)
	}

	// The result may be wrong if the infrastructure object is ambiguous, missing, refused or unresolved.
	inputInfra, _ := m.New.Get(model.RefKind(newRef), p.Namespace, newRef.Get("name").Text())
	if note, ambiguous := m.ambiguityNote(inputInfra); ambiguous {
		return result.inDoubt(note)
	}
	name := newRef.Get("kind").Text() + " " + newRef.Get("name").Text()
	switch {
	case imageUnknown && result.rolls == Yes:
		return result.inDoubt(model.NotEvaluated{
			ID:      "provider",
			Because: "whether the pool rolls depends on the image in " + name + ", which is in neither the input nor the base",
			How:     "add " + name + " to --base",
		})
	case infra == nil:
		return result
	case m.isObjectRefused(infra) && result.rolls == No:
		return refused(nil).because(result.causes).scheduled(result.due, result.how)
	case oldInfra == nil:
		return result.inDoubt(model.NotEvaluated{
			ID:      "provider",
			Because: name + " is not in the base",
			How:     "add " + name + " to --base",
		})
	case result.rolls == Yes && !changesVersion: // the infrastructure alone causes the rollout
		if note, incomparable := model.WhyIncomparable(withPlaceholderVersions(oldInfra, infra)); incomparable {
			return result.inDoubt(note)
		}
	}
	return result
}

// clusterSettings returns the object that a pool inherits settings from: the managed control plane, or
// else the Cluster's infrastructure.
func (m *assessment) clusterSettings(side *objectStore, pool *model.Object) *model.Object {
	cluster := m.newStore.find(ClusterKind, pool.Namespace, m.clusterIndex.Of(pool))
	if cluster == nil {
		return nil
	}
	if provider.IsManaged(cluster.Get("spec", "controlPlaneRef", "kind").Text()) {
		return side.resolve(cluster, "spec", "controlPlaneRef")
	}
	return side.resolve(cluster, "spec", "infrastructureRef")
}

// addAffectedMachinePools evaluates the MachinePools that are only in the base (the old state), if the
// input has an object that they depend on.
func (m *assessment) addAffectedMachinePools() {
	for _, o := range m.Base.List(MachinePoolKind, "") {
		if _, poolInInput := m.New.Get(MachinePoolKind, o.Namespace, o.Name); poolInInput || m.isGenerated(o) {
			continue
		}

		ref := o.Get(InfrastructurePath...)
		infra, infraInInput := m.New.Get(model.RefKind(ref), o.Namespace, ref.Get("name").Text())
		if !m.Selects(o) && !m.Selects(cmp.Or(infra, o)) {
			continue
		}
		if infraInInput || m.editsPoolDependency(o) {
			m.addPool(m.evaluateStandalone(o))
		}
	}
}

// editsPoolDependency reports whether the change edits the cluster settings that a MachinePool
// inherits, or a bootstrap configuration whose edits replace its machines.
func (m *assessment) editsPoolDependency(o *model.Object) bool {
	if isEdited(m.clusterSettings(m.oldStore, o), m.clusterSettings(m.newStore, o)) {
		return true
	}
	editsConfig := isEdited(m.oldStore.resolve(o, bootstrapPath...), m.newStore.resolve(o, bootstrapPath...))
	return editsConfig && m.followsBootstrapConfig(o)
}

// isEdited reports whether an object exists on both sides with different content.
func isEdited(old, changed *model.Object) bool {
	onBothSides := old != nil && changed != nil
	return onBothSides && !Same(old, changed)
}

// followsBootstrapConfig reports whether editing a pool's bootstrap configuration replaces its machines.
func (m *assessment) followsBootstrapConfig(pool *model.Object) bool {
	return pool.Kind == MachinePoolKind.Kind && providerOf(pool).FollowsBootstrapConfig(m.newStore.data(m.newStore.resolve(pool, InfrastructurePath...)))
}
