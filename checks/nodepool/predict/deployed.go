package predict

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// While the operator is stopped or paused, the spec in the cluster is not what the nodes have.
// The edit that lets it go on rolls them only if the result differs from what is deployed.

// live reports whether the base shows the pool with its status.
func (p *pool) live() bool {
	if p.observed == nil || p.old == nil {
		return false
	}
	return !p.old.Rendered()
}

// readFromCluster tells a live base from a dump.
func (p *pool) readFromCluster() bool { return p.live() && p.old.Origin.File == "" }

// baseStop is the step at which the operator fails in the base.
func (p *pool) baseStop() reconcile.Step {
	step := reconcile.None
	if !p.live() {
		return step
	}

	if b, _ := p.observed.Blocked(); b.Holds() {
		step = reconcile.StepOf(b.Type, b.Message)
	}

	for _, stop := range p.previous().fieldStops() {
		if stop.Step.Silent() {
			step = reconcile.First(step, stop.Step)
		}
	}
	return step
}

// removesStops reports whether the input shows mistakes in the base, and none after the change.
func (p *pool) removesStops() bool {
	return len(p.previous().stops()) > 0 && len(p.desired().stops()) == 0
}

// repairs reports whether the change removes what stops the operator, or may.
func (p *pool) repairs() bool {
	step := p.baseStop()
	if step == reconcile.None || len(p.desired().stops()) > 0 {
		return false
	}
	if p.removesStops() {
		return true
	}

	// Only a condition shows the mistake, so an edit of what its step reads may be the repair.
	switch step {
	case reconcile.Release:
		return p.mayRepairRelease()
	case reconcile.Config, reconcile.Tuning:
		return len(p.configEffects()) > 0
	case reconcile.Platform, reconcile.Workload:
		return len(p.platformEffects()) > 0
	default:
		return false
	}
}

func (p *pool) mayRepairRelease() bool {
	if image(p.old) != image(p.object) {
		return true
	}

	before := p.cluster.old
	now := p.cluster.object
	switch {
	case before == nil:
		return false
	case pullSecretName(before) != pullSecretName(now):
		return true
	case annotationChanges(before, now, nodepool.AnnotationSkipValidation):
		return true
	}
	return suppliesPullSecret(p.sides.fresh, p.observed)
}

// clusterCatchesUp reports whether the change upgrades the HostedCluster far enough for a release that waits.
func (p *pool) clusterCatchesUp() bool {
	if _, held := p.deployedVersion(); !held || p.cluster.next.IsZero() {
		return false
	}

	upgraded := p.releases()
	upgraded.Cluster = p.cluster.next
	return upgraded.Refusal() == ""
}

func (p *pool) resumes() bool {
	return p.live() && pauseEndsSooner(p.observed, &nodepool.Pool{Object: p.object, Params: p.parameters})
}

// deployedVersion is the release that the workload has. Held is true if the base asks for another in vain.
func (p *pool) deployedVersion() (version nodepool.Fact, held bool) {
	if !p.live() {
		return p.before, false
	}
	if p.baseStop() == reconcile.None && !p.observed.Paused() {
		return p.before, false
	}

	deployed := ""
	if w := p.observed.Workload; w != nil {
		deployed = w.Version
	} else if c, _ := p.observed.Conditions.Get(nodepool.UpdatingVersion); c.False() {
		deployed = p.old.Find("status", "version").Text()
	}

	if deployed == "" || p.before.Is(deployed) {
		return p.before, false
	}
	return nodepool.Fact{Value: deployed, Known: true}, true
}

// againstDeployed corrects the effects of a change that lets the operator go on.
func (p *pool) againstDeployed(effects []effect) []effect {
	if !p.repairs() && !p.resumes() {
		return effects
	}

	effects = p.withPendingPayload(effects)
	effects = p.withPendingTemplate(effects)
	return p.withAssumptions(effects)
}

func mayRoll(effects []effect) bool {
	return slices.ContainsFunc(effects, func(e effect) bool { return e.rolls != nodepool.No })
}

// withAssumptions says what a repair or resume that rolls nothing could not be compared with.
func (p *pool) withAssumptions(effects []effect) []effect {
	if mayRoll(effects) {
		return effects
	}

	var unseen []string
	if !p.knowsDeployedTemplate() {
		unseen = append(unseen, "machine template")
	}
	if _, readable := p.deployedConfig(); !readable && p.stoppedByOwnField() {
		unseen = append(unseen, "machine configuration")
	}
	if len(unseen) == 0 {
		return effects
	}

	edit := "the edit that paused the pool"
	if p.repairs() {
		edit = "the refused edit"
	}

	reason := "nodes still roll if " + edit + " also changed the " + strings.Join(unseen, " or ") + ": the base lacks the deployed one"
	return append(effects, effect{rolls: nodepool.No, reason: reason})
}

func (p *pool) withPendingPayload(effects []effect) []effect {
	// Tuning enters the payload only after the operator has accepted it, so no hash shows what waits.
	if p.baseStop() == reconcile.Tuning {
		doubt(effects, func(e effect) bool { return e.field == "spec."+tuningConfigs.field })
	}

	pending := p.payloadPending()
	if pending == nodepool.No {
		return effects // the base has the deployed payload, so the comparison with it holds
	}

	if slices.ContainsFunc(effects, editsPayload) {
		pending = nodepool.Unknown
		doubt(effects, func(e effect) bool { return !e.template && !e.release })
	}

	reported := slices.ContainsFunc(effects, func(e effect) bool { return !e.template && e.rolls != nodepool.No })
	if reported {
		return effects
	}
	if !p.repairs() && !p.inputsEditedWhileHeld() {
		return effects // pauseEffect reports what waits behind a pause
	}

	what := "whether its configuration is still the deployed one is unknown"
	if pending == nodepool.Yes {
		what = "the pending change reaches the nodes"
	}
	return append(effects, effect{rolls: pending, resume: true, reason: "the operator reconciles the pool again, and " + what})
}

func editsPayload(e effect) bool {
	if e.template || e.resume {
		return false
	}
	return e.release || e.rolls != nodepool.No
}

// doubt makes rollouts unknown that may only take back what the operator never applied.
func doubt(effects []effect, applies func(effect) bool) {
	for i, e := range effects {
		if e.rolls == nodepool.Yes && applies(e) {
			effects[i].rolls = nodepool.Unknown
			effects[i].reason += "; nothing rolls if the result is what the operator last applied"
		}
	}
}

// payloadPending tells whether the base asks for another payload than the deployed one.
// A refused release does not count: releaseEffects compares that.
func (p *pool) payloadPending() nodepool.Answer {
	switch {
	case p.baseStop().ReportsUpdates():
		return p.running().WillWrite()
	case !p.stoppedByOwnField(), p.editedWhileHeld(), p.inputsEditedWhileHeld(), p.configMayBePending():
		return nodepool.Unknown
	}
	return nodepool.No
}

// stoppedByOwnField reports whether the mistake is in the NodePool, and outside its machine configuration.
func (p *pool) stoppedByOwnField() bool {
	_, releaseHeld := p.deployedVersion()
	step := p.baseStop()
	if step == reconcile.Release {
		return releaseHeld
	}
	return step == reconcile.Management
}

// editedWhileHeld reports whether the NodePool has had more edits since its last whole reconcile
// than the one that stopped or paused it.
func (p *pool) editedWhileHeld() bool {
	// This condition is written last, after the workload.
	last, found := p.observed.Conditions.Get("AutorepairEnabled")
	if !found || last.ObservedGeneration == 0 {
		return false
	}

	generation, _ := p.old.Find("metadata", "generation").Int()
	edits := generation - last.ObservedGeneration
	if same(p.old.Get("spec"), p.object.Get("spec")) {
		return edits > 0 // the mistake was in another object
	}
	return edits > 1
}

// inputsEditedWhileHeld reports whether the HostedCluster, a ConfigMap or the pool's HAProxy
// annotation may have changed since the operator stopped. The pool's generation shows none of them.
func (p *pool) inputsEditedWhileHeld() bool {
	if p.writtenWhileHeld(p.old, "metadata", "annotations", nodepool.AnnotationProxyImage) {
		return true
	}

	for _, ref := range p.inputs() {
		o := get(p.sides.base, ref.GroupKind, ref.Namespace, ref.Name)
		if o == nil {
			continue
		}
		if p.writtenWhileHeld(o, "spec") || p.writtenWhileHeld(o, "data") {
			return true
		}
	}
	return false
}

// writtenWhileHeld reports whether managedFields record a write by a manager of a field that is
// not known to precede the stop or pause.
func (p *pool) writtenWhileHeld(o *model.Object, path ...string) bool {
	block, _ := p.observed.Blocked()
	since := block.Changed
	if active, _ := p.observed.Conditions.Get("ReconciliationActive"); active.False() {
		since = active.Changed
	}

	written := conditions.Edited(o, path...)
	return !written.IsZero() && written.After(since.Add(-time.Minute)) // one apply writes several objects
}
