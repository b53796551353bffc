package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The ways in which a change reaches the nodes.
const (
	howReplace      = "Replace"
	howOnDelete     = "OnDelete"
	howInPlace      = "InPlace"
	howNewNodesOnly = "TemplateNewNodesOnly"
	howNone         = "none"
)

// change combines the effects of the pool's edits into its verdict: whether nodes roll, how and why.
func (p *pool) change() Change {
	effects := p.effects()
	out := Change{
		Namespace: p.object.Namespace, Name: p.object.Name, Change: p.kindOfChange(), Rolls: nodepool.No, How: howNone,
		Machines: p.machineCount(), Inputs: p.inputs(), Forecast: p.forecast(effects), Reasons: []string{},
	}

	if mayRoll(effects) {
		reachesPayload := slices.ContainsFunc(effects, func(e effect) bool { return e.rolls != nodepool.No && e.kind != templateEdit })
		out.How = p.rolloutMethod(!reachesPayload)
		effects = append(effects, p.delays()...)
	}
	if p.scalesToZeroByOmission() {
		// The deletion outweighs all other effects, and replaces those that call the new size harmless.
		others := lists.Filter(effects, func(e effect) bool { return e.kind != sizeEdit })
		effects = append([]effect{p.scaleToZeroEffect()}, others...)
		out.How = howDeleted
		out.Machines = p.oldSize()
		out.Forecast = nil
	}

	for _, e := range effects {
		out.Effects = append(out.Effects, e.shown())
		out.Reasons = append(out.Reasons, e.shown().String())
	}
	if i, found := decidingEffect(effects); found {
		out.Effects[i].IsCause = true
		out.Rolls = effects[i].rolls
		out.Field = effects[i].field
		out.Cause = out.Reasons[i]
		out.CauseKey = effects[i].key()
	}
	return out
}

// decidingEffect finds the first effect that rolls the nodes, or else the first that may roll them.
func decidingEffect(effects []effect) (index int, found bool) {
	for _, answer := range []nodepool.Answer{nodepool.Yes, nodepool.Unknown} {
		if i := slices.IndexFunc(effects, func(e effect) bool { return e.rolls == answer }); i >= 0 {
			return i, true
		}
	}
	return 0, false
}

// delays says what keeps a rollout from starting at once.
func (p *pool) delays() []effect {
	var out []effect
	if p.paused() {
		out = append(out, noRollout("the pool is paused: the rollout starts when the pause ends"))
	}
	if b, ok := p.blockingCondition(); ok && !p.removesAllMistakes() {
		out = append(out, noRollout(b.String()+": the rollout waits until this is resolved"))
	}
	return out
}

func (p *pool) kindOfChange() string {
	switch {
	case p.old == nil:
		return "create"
	case equalValues(p.old.Get("spec"), p.object.Get("spec")) && !annotationChanges(p.old, p.object, nodepool.AnnotationProxyImage):
		return "unchanged"
	}
	return "update"
}

func (p *pool) rolloutMethod(onlyTemplate bool) string {
	strategy := poolspec.OwnStrategy(p.object)
	switch {
	case strategy.InPlace() && onlyTemplate:
		return howNewNodesOnly
	case strategy.InPlace():
		return howInPlace
	case strategy.OnDelete():
		return howOnDelete
	}
	return howReplace
}

// forecast simulates the operator's reconciles. It returns nil unless the base (the existing state) has
// the pool's status and every effect is known.
func (p *pool) forecast(effects []effect) *nodepool.Forecast {
	var edit nodepool.Edit
	for _, e := range effects {
		switch {
		case e.rolls == nodepool.Unknown:
			return nil
		case e.kind == operatorImageEdit:
			edit.Management = true
		case e.rolls == nodepool.No: // nothing to simulate
		case e.kind == releaseEdit:
			edit.Version = p.newVersion.Value
		case e.kind == templateEdit:
			edit.Template = true
		case e.kind == resumingEdit:
			edit.Resume = true
		default:
			edit.Config = true
		}
	}

	if edit == (nodepool.Edit{}) || p.existing == nil {
		return nil
	}
	return p.explainedBase().Forecast(edit)
}

// machineCount returns the pool's requested size or, with an autoscaler, its current size. It returns
// nil if neither is known.
func (p *pool) machineCount() *int {
	n, known := poolspec.SizeOf(p.object).Replicas.Int()
	if !known && p.old != nil {
		n, known = p.old.Get("status", "replicas").Int()
	}

	switch {
	case known:
		return &n
	case p.existing != nil && p.existing.Workload != nil:
		return p.existing.Workload.Counters.Desired
	}
	return nil
}

// blockingCondition returns the condition that stops the operator in the base. It ignores a refused
// release, which is evaluated again for the change.
func (p *pool) blockingCondition() (nodepool.Block, bool) {
	if p.existing == nil {
		return nodepool.Block{}, false
	}
	b, ok := p.existing.Blocked()
	holds := ok && b.Holds()
	return b, holds && b.Type != "ValidReleaseImage"
}
