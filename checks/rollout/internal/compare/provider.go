package compare

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// providerChange is a change to plain objects that a provider's description evaluates:
// a control plane, or a MachinePool with the objects around it.
type providerChange struct {
	*provider.Kind
	old, new provider.State
	inputs   []providerInput
}

// providerInput is an object that both sides have, with the new side's content.
type providerInput struct {
	source
	content engine.Object
}

// include returns the content of an object on both sides. An object that only one side
// has, or whose change is refused, counts as unchanged.
func (m *assessment) include(c *providerChange, old, changed *model.Object) (before, after engine.Object) {
	onBothSides := old != nil && changed != nil
	mayChange := onBothSides && old != changed
	if !mayChange || m.refuses(changed) {
		content := m.before.data(cmp.Or(old, changed))
		return content, content
	}

	after = m.after.data(changed)
	if after != nil {
		c.inputs = append(c.inputs, providerInput{source{old: old, new: changed}, after})
	}
	return m.before.data(old), after
}

// compareControlPlane evaluates a control plane other than kubeadm's.
func (m *assessment) compareControlPlane(p *pool) {
	c := &providerChange{Kind: provider.ControlPlane(p.Group, p.Kind)}
	c.old.Object, c.new.Object = m.include(c, p.old, p.new)
	m.evaluate(p, c)
	why := m.resumed(p)
	resumes := p.Rolls == No && why != ""
	if resumes && c.HasMachines() {
		m.comparePending(p, c, why)
	}
}

// comparePending looks for earlier changes that a resumed control plane now rolls out.
func (m *assessment) comparePending(p *pool, c *providerChange, why string) {
	machines := m.children[p.new.Reference()]
	known := len(machines) > 0
	outdated := 0
	how := InPlace
	for _, o := range machines {
		changes, complete := c.Outdated(c.new.Object, provider.Machine{
			Machine: m.before.data(o),
			Config:  m.before.data(m.before.resolve(o, "spec", "bootstrap", "configRef")),
			Infra:   m.before.data(m.before.resolve(o, "spec", "infrastructureRef")),
		}, m.Now)
		known = known && complete
		outdated += min(1, len(changes))
		if slices.ContainsFunc(changes, func(c provider.Change) bool { return c.Effect == provider.Replace }) {
			how = howOf(provider.Verdict{OnDelete: c.OnDelete(c.new.Object)})
		}
	}

	switch {
	case outdated > 0 && known:
		p.Rolls = Yes
		p.How = how
		p.Machines = &outdated
	case outdated > 0:
		p.Rolls = Yes
		p.How = how
	case !known:
		p.lack(waiting(why))
	}
}

// evaluate fills in the verdict and its causes.
func (m *assessment) evaluate(p *pool, c *providerChange) {
	v := c.Compare(c.old, c.new, m.Now)
	p.Rolls = No
	p.Due = v.Due
	if len(v.Changes) == 0 {
		return
	}

	p.Because = append(p.Because, m.providerCauses(p, c, v)...)
	switch {
	case v.Manual != "":
		p.lack(manualRollout(p.title(), v.Manual))
	case v.Effect == provider.Unknown:
		field := v.Changes[0].Path
		if len(p.Because) > 0 {
			field = p.Because[0].Path
		}
		p.lack(unknownEffect(p.title(), field))
	case v.Rolls():
		p.Rolls = Yes
	}

	if p.Replaces() {
		p.How = howOf(v)
	}
}

// providerCauses finds the edits whose revert removes a change from the verdict. If
// none does so alone, all edits count.
func (m *assessment) providerCauses(p *pool, c *providerChange, v provider.Verdict) []Cause {
	var decisive, all []Cause
	for _, in := range c.inputs {
		from := in.old.Get("spec")
		to := in.new.Get("spec")
		spec := in.content["spec"]
		list, _ := edits(from, to) // both sides were read before
		for i, e := range list {
			cause := in.cause(e)
			if in.new != p.new {
				cause.Via = []string{in.new.Kind + " " + in.new.Namespace + "/" + in.new.Name}
			}
			all = append(all, cause)
			in.content["spec"], _ = without(from, to, i)
			if !c.Compare(c.old, c.new, m.Now).Covers(v) {
				decisive = append(decisive, cause)
			}
		}
		in.content["spec"] = spec
	}

	if len(decisive) == 0 {
		return all
	}
	return decisive
}

func howOf(v provider.Verdict) string {
	switch {
	case v.OnDelete:
		return OnDelete
	case v.Effect == provider.InPlace:
		return InPlace
	}
	return Replace
}

func manualRollout(pool, why string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "the instances of " + pool + " are not replaced automatically: " + why,
		How: "replace the instances yourself, or enable automatic replacement",
	}
}

func unknownEffect(pool, field string) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "provider", Because: "it is unknown whether changing " + field + " replaces the machines of " + pool,
		How: "check the provider's documentation",
	}
}

func specOf(o engine.Object) engine.Object {
	spec, _ := o["spec"].(engine.Object)
	return spec
}
