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

// TemplateRefs lists where pools and control planes name what their machines are created from.
func TemplateRefs() [][]string {
	return append([][]string{InfrastructurePath, bootstrapPath}, provider.TemplateRefs()...)
}

func providerOf(machinePool *model.Object) *provider.Kind {
	gk := model.RefKind(machinePool.Get(InfrastructurePath...))
	return provider.MachinePool(gk.Group, gk.Kind)
}

// compareMachinePool evaluates a plain MachinePool together with its infrastructure, its
// bootstrap configuration and the cluster settings that it inherits.
func (m *assessment) compareMachinePool(p *pool) {
	c := &providerChange{Kind: providerOf(p.new)}
	oldInfra := m.before.resolve(p.new, InfrastructurePath...)
	infra := m.after.resolve(p.new, InfrastructurePath...)
	c.old.MachinePool, c.new.MachinePool = m.include(c, p.old, p.new)
	was := p.old.Get(InfrastructurePath...)
	is := p.new.Get(InfrastructurePath...)
	if model.RefKind(was) != model.RefKind(is) || was.Get("name").Text() != is.Get("name").Text() {
		c.Kind = provider.MachinePool("", "") // another group of instances, whoever provides it
		m.evaluate(p, c)
		return
	}

	c.old.Cluster, c.new.Cluster = m.include(c, m.clusterSettings(m.before, p.new), m.clusterSettings(m.after, p.new))
	c.old.BootstrapConfig, c.new.BootstrapConfig = m.include(c, m.before.resolve(p.new, bootstrapPath...), m.after.resolve(p.new, bootstrapPath...))
	c.old.Object, c.new.Object = m.include(c, oldInfra, infra)
	if infra == nil && c.Image != "" {
		c.Kind = provider.MachinePool("", "") // its conditions would take the missing object for an empty one
	}
	m.evaluate(p, c)
	if versionsDiffer(c.old.MachinePool, c.new.MachinePool) {
		p.image = c.FixedImage(c.old.Object, c.new.Object)
	}

	name := is.Get("kind").Text() + " " + is.Get("name").Text()
	given, _ := m.New.Get(model.RefKind(is), p.Namespace, is.Get("name").Text())
	lacksImage := infra == nil && providerOf(p.new).Image != ""
	switch n, ambiguous := m.ambiguous(given); {
	case ambiguous:
		p.lack(n)
	case lacksImage && p.Rolls == Yes:
		p.lack(model.NotEvaluated{ID: "provider", Because: "the result depends on the image in " + name + ", which is in neither the input nor the base", How: "add it to --base"})
	case infra == nil:
	case m.refuses(infra) && p.Rolls == No:
		p.Rolls = Refused
	case oldInfra == nil:
		p.lack(model.NotEvaluated{ID: "provider", Because: name + " is not in the base", How: "add it to --base"})
	case p.Rolls == Yes && !versionsDiffer(c.old.MachinePool, c.new.MachinePool):
		if n, blank := model.Incomparable(withOpaqueVersions(oldInfra, infra)); blank {
			p.lack(n)
		}
	}
}

// clusterSettings finds the object that a pool inherits from: see provider.State.
func (m *assessment) clusterSettings(side *world, pool *model.Object) *model.Object {
	cluster := m.after.find(ClusterKind, pool.Namespace, m.clusters.Of(pool))
	if cluster == nil {
		return nil
	}
	if provider.IsManaged(cluster.Get("spec", "controlPlaneRef", "kind").Text()) {
		return side.resolve(cluster, "spec", "controlPlaneRef")
	}
	return side.resolve(cluster, "spec", "infrastructureRef")
}

// addAffectedMachinePools evaluates the MachinePools that only the base has, if the input
// has an object that they depend on.
func (m *assessment) addAffectedMachinePools() {
	for _, o := range m.Base.List(MachinePoolKind, "") {
		if _, given := m.New.Get(MachinePoolKind, o.Namespace, o.Name); given || m.generated(o) {
			continue
		}

		ref := o.Get(InfrastructurePath...)
		infra, given := m.New.Get(model.RefKind(ref), o.Namespace, ref.Get("name").Text())
		if !m.Selects(o) && !m.Selects(cmp.Or(infra, o)) {
			continue
		}
		if given || m.editsWhatPoolFollows(o) {
			m.addPool(m.judge(o))
		}
	}
}

// editsWhatPoolFollows reports whether the change edits the cluster settings that a MachinePool
// inherits, or a bootstrap configuration that it follows.
func (m *assessment) editsWhatPoolFollows(o *model.Object) bool {
	if isEdited(m.clusterSettings(m.before, o), m.clusterSettings(m.after, o)) {
		return true
	}
	editsConfig := isEdited(m.before.resolve(o, bootstrapPath...), m.after.resolve(o, bootstrapPath...))
	return editsConfig && m.followsBootstrapConfig(o)
}

// isEdited reports whether an object exists on both sides with different content.
func isEdited(old, changed *model.Object) bool {
	onBothSides := old != nil && changed != nil
	return onBothSides && !Same(old, changed)
}

// followsBootstrapConfig reports whether editing a pool's bootstrap configuration replaces its machines.
func (m *assessment) followsBootstrapConfig(pool *model.Object) bool {
	return pool.Kind == MachinePoolKind.Kind && providerOf(pool).FollowsBootstrapConfig(m.after.data(m.after.resolve(pool, InfrastructurePath...)))
}
