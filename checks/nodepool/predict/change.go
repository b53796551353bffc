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
	howDeleted      = "Deleted"
	howNone         = "none"
)

// change combines the effects of a NodePool's edits into its verdict: whether nodes roll, how and why. Each
// edit has one effect, and the first that rolls nodes is the cause:
//
//	spec.release.image: version 4.18.5 -> 4.18.6       Yes, the cause
//	spec.replicas changes, which does not roll nodes   No
func (p *pool) change() Change {
	effects := p.effects()
	out := Change{
		Namespace: p.after.Namespace, Name: p.after.Name, Change: p.kindOfChange(), Rolls: nodepool.No, How: howNone,
		Machines: p.machineCount(), Inputs: p.referencedObjects(), Forecast: p.forecast(effects), Reasons: []string{},
		MayRollLate: p.mayRollLate(effects), IsRejected: p.isRejected(),
	}

	if mayRoll(effects) {
		out.How = p.rolloutMethod(effects)
		effects = append(effects, p.delays()...)
	}
	if warning, mayRevert := p.inPlaceRevertWarning(effects); mayRevert {
		effects = append(effects, warning)
		out.Forecast = nil // It would promise that all nodes get the change.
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
		if e.newNodesField != "" {
			out.NewNodeFields = append(out.NewNodeFields, e.newNodesField)
		}
		if e.kind == sizeEdit {
			out.SizeReasons = append(out.SizeReasons, e.shown().String())
		}
	}
	if i, found := decidingEffect(effects); found {
		out.Effects[i].IsCause = true
		out.Rolls = effects[i].rolls
		out.Field = effects[i].field
		out.Cause = out.Reasons[i]
		out.CauseKey = effects[i].key() // stays the same if the sentence is reworded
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

// mayRollLate reports whether an edit goes through another operator first. The pool gets much of its HostedCluster's
// configuration from the control plane operator, and its tuning from the Node Tuning Operator.
func (p *pool) mayRollLate(effects []effect) bool {
	return mayRoll(effects) && (mayRoll(p.clusterEffects()) || mayRoll(lists.Filter(effects, editsTuningConfig)))
}

// delays says what keeps a rollout from starting at once.
func (p *pool) delays() []effect {
	var out []effect
	if p.paused() {
		out = append(out, noRollout("the pool is paused: the rollout starts when the pause ends"))
	}
	if b, ok := p.blockingCondition(); ok && !p.fixesAllReconcileErrors() {
		out = append(out, noRollout(b.String()+": the rollout waits until this is resolved"))
	}
	return out
}

func (p *pool) kindOfChange() string {
	switch {
	case p.before == nil:
		return "create"
	case equalValues(p.before.Get("spec"), p.after.Get("spec")) && !annotationChanges(p.before, p.after, nodepool.AnnotationProxyImage):
		return "unchanged"
	}
	return "update"
}

// rolloutMethod says how the effects reach the nodes. An in-place pool keeps its machines, so a new machine
// template applies only to those that are created later.
func (p *pool) rolloutMethod(effects []effect) string {
	onlyTemplate := !slices.ContainsFunc(effects, mayRollThroughPayload)
	strategy := poolspec.OwnStrategy(p.after)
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

// machineCount returns the pool's requested size or, with an autoscaler, its current size. It returns
// nil if neither is known.
func (p *pool) machineCount() *int {
	n, known := poolspec.SizeOf(p.after).Replicas.Int()
	if !known && p.before != nil {
		n, known = p.before.Get("status", "replicas").Int()
	}

	switch {
	case known:
		return &n
	case p.basePool != nil && p.basePool.Workload != nil:
		return p.basePool.Workload.Counters.Desired
	}
	return nil
}

// blockingCondition returns the condition that stops the operator in the base. It ignores a refused
// release, which is evaluated again for the change.
func (p *pool) blockingCondition() (nodepool.Block, bool) {
	if p.basePool == nil {
		return nodepool.Block{}, false
	}
	b, ok := p.basePool.Blocked()
	stillBlocks := ok && b.Holds()
	return b, stillBlocks && b.Type != "ValidReleaseImage"
}
