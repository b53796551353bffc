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

// While the operator is paused or stopped by a mistake, the spec in the base (the existing state) is
// not what the nodes have. An edit that lets the operator continue rolls them only if the result
// differs from what is deployed. This file makes that comparison, and corrects the effects (what each
// edit does to the nodes).

func (p *pool) baseHasStatus() bool {
	if p.basePool == nil || p.old == nil {
		return false
	}
	return !p.old.Rendered()
}

func (p *pool) baseIsFromCluster() bool { return p.baseHasStatus() && p.old.Origin.File == "" }

func (p *pool) failingStepInBase() reconcile.Step {
	step := reconcile.None
	if !p.baseHasStatus() {
		return step
	}

	if b, _ := p.basePool.Blocked(); b.Holds() { // a condition still stops the operator
		step = reconcile.StepOf(b.Type, b.Message)
	}

	for _, stop := range p.stateBefore().fieldStops() {
		if stop.Step.Silent() {
			step = reconcile.First(step, stop.Step)
		}
	}
	return step
}

func (p *pool) removesAllMistakes() bool {
	return len(p.stateBefore().stops()) > 0 && len(p.stateAfter().stops()) == 0
}

// mayRepairPool reports whether the change may remove the mistake that stops the operator.
func (p *pool) mayRepairPool() bool {
	step := p.failingStepInBase()
	if step == reconcile.None || len(p.stateAfter().stops()) > 0 {
		return false
	}
	if p.removesAllMistakes() {
		return true
	}

	// Only a condition shows the mistake, so any edit of the failing step's inputs may repair it.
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
	if releaseImage(p.old) != releaseImage(p.object) {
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
	return suppliesPullSecret(p.sides.head, p.basePool)
}

// clusterUpgradeAllowsRelease reports whether the change upgrades the HostedCluster far enough that the
// operator accepts the pool's pending release.
func (p *pool) clusterUpgradeAllowsRelease() bool {
	if _, pending := p.deployedVersion(); !pending || p.cluster.nextVersion.IsZero() {
		return false
	}

	upgraded := p.releases()
	upgraded.Cluster = p.cluster.nextVersion
	return upgraded.Refusal() == ""
}

func (p *pool) endsPause() bool {
	return p.baseHasStatus() && pauseEndsSooner(p.basePool, &nodepool.Pool{Object: p.object, Params: p.parameters})
}

// deployedVersion returns the release that the nodes were given. otherIsPending is true if the base
// requests another one, which the stopped or paused operator has not applied.
func (p *pool) deployedVersion() (version nodepool.Fact, otherIsPending bool) {
	if !p.baseHasStatus() {
		return p.oldVersion, false
	}
	if p.failingStepInBase() == reconcile.None && !p.basePool.Paused() {
		return p.oldVersion, false
	}

	deployed := ""
	if w := p.basePool.Workload; w != nil {
		deployed = w.Version
	} else if c, _ := p.basePool.Conditions.Get(nodepool.UpdatingVersion); c.False() {
		deployed = p.old.Find("status", "version").Text()
	}

	if deployed == "" || p.oldVersion.Is(deployed) {
		return p.oldVersion, false
	}
	return nodepool.Fact{Value: deployed, Known: true}, true
}

// adjustForDeployedState corrects the effects of a change that repairs or resumes the pool.
func (p *pool) adjustForDeployedState(effects []effect) []effect {
	if !p.mayRepairPool() && !p.endsPause() {
		return effects
	}

	effects = p.withPendingPayload(effects)
	effects = p.withPendingTemplate(effects)
	return p.withCaveat(effects)
}

func mayRoll(effects []effect) bool {
	return slices.ContainsFunc(effects, func(e effect) bool { return e.rolls != nodepool.No })
}

// withCaveat adds a caveat if nothing rolls, but the deployed template or configuration could not
// be compared.
func (p *pool) withCaveat(effects []effect) []effect {
	if mayRoll(effects) {
		return effects
	}

	var notCompared []string
	if !p.knowsDeployedTemplate() {
		notCompared = append(notCompared, "machine template")
	}
	if _, readable := p.deployedConfig(); !readable && p.stoppedByNonConfigField() {
		notCompared = append(notCompared, "machine configuration")
	}
	if len(notCompared) == 0 {
		return effects
	}

	edit := "the edit that paused the pool"
	if p.mayRepairPool() {
		edit = "the refused edit"
	}

	reason := "nodes still roll if " + edit + " also changed the " + strings.Join(notCompared, " or ") + ": the base lacks the deployed one"
	return append(effects, effect{rolls: nodepool.No, reason: reason})
}

// withPendingPayload accounts for a change of the ignition payload that the operator has not applied
// yet.
func (p *pool) withPendingPayload(effects []effect) []effect {
	// Tuning enters the payload only after the operator has accepted it, so no hash shows a pending
	// edit.
	if p.failingStepInBase() == reconcile.Tuning {
		downgradeToUnknown(effects, func(e effect) bool { return e.field == "spec."+tuningConfigs.field })
	}

	pending := p.payloadPending()
	if pending == nodepool.No {
		return effects // the base has the deployed payload, so comparing with the base is correct
	}

	// A new edit of the payload may revert the pending one.
	if slices.ContainsFunc(effects, editsPayload) {
		pending = nodepool.Unknown
		downgradeToUnknown(effects, func(e effect) bool { return !e.onlyTemplate && !e.editsRelease })
	}

	alreadyMayRoll := slices.ContainsFunc(effects, func(e effect) bool { return !e.onlyTemplate && e.rolls != nodepool.No })
	if alreadyMayRoll {
		return effects
	}
	if !p.mayRepairPool() && !p.inputsEditedWhileStopped() {
		return effects // pauseEffect reports what waits behind a pause
	}

	what := "whether its configuration is still the deployed one is unknown"
	if pending == nodepool.Yes {
		what = "the pending change reaches the nodes"
	}
	return append(effects, effect{rolls: pending, resumesPool: true, reason: "the operator reconciles the pool again, and " + what})
}

func editsPayload(e effect) bool {
	if e.onlyTemplate || e.resumesPool {
		return false
	}
	return e.editsRelease || e.rolls != nodepool.No
}

// downgradeToUnknown changes the selected effects from Yes to Unknown, because they may only revert an
// edit that the operator never applied.
func downgradeToUnknown(effects []effect, applies func(effect) bool) {
	for i, e := range effects {
		if e.rolls == nodepool.Yes && applies(e) {
			effects[i].rolls = nodepool.Unknown
			effects[i].reason += "; nothing rolls if the result is what the operator last applied"
		}
	}
}

// payloadPending returns whether the base requests another payload than the deployed one. A refused
// release does not count, because releaseEffects handles it.
func (p *pool) payloadPending() nodepool.Answer {
	switch {
	// If the reconcile gets far enough to update its conditions, they show the answer.
	case p.failingStepInBase().ReportsUpdates():
		return p.explainedBase().WillWrite()
	case !p.stoppedByNonConfigField(), p.editedWhileStopped(), p.inputsEditedWhileStopped(), p.configMayBePending():
		return nodepool.Unknown
	}
	return nodepool.No
}

// stoppedByNonConfigField reports whether the mistake is in the NodePool itself, and outside its
// machine configuration.
func (p *pool) stoppedByNonConfigField() bool {
	_, releasePending := p.deployedVersion()
	step := p.failingStepInBase()
	if step == reconcile.Release {
		return releasePending
	}
	return step == reconcile.Management
}

// editedWhileStopped reports whether the NodePool has had other edits, since its last complete
// reconcile, than the one that stopped or paused it.
func (p *pool) editedWhileStopped() bool {
	// This condition is written last, after the workload.
	last, found := p.basePool.Conditions.Get("AutorepairEnabled")
	if !found || last.ObservedGeneration == 0 {
		return false
	}

	generation, _ := p.old.Find("metadata", "generation").Int()
	edits := generation - last.ObservedGeneration
	if equalValues(p.old.Get("spec"), p.object.Get("spec")) {
		return edits > 0 // the mistake was in another object
	}
	return edits > 1 // the first edit is the one that stopped the pool
}

// inputsEditedWhileStopped reports whether the HostedCluster, a ConfigMap or the pool's HAProxy
// annotation may have changed since the operator stopped. The pool's generation shows none of them.
func (p *pool) inputsEditedWhileStopped() bool {
	if p.writtenWhileStopped(p.old, "metadata", "annotations", nodepool.AnnotationProxyImage) {
		return true
	}

	for _, ref := range p.inputs() {
		o := getObject(p.sides.base, ref.GroupKind, ref.Namespace, ref.Name)
		if o == nil {
			continue
		}
		if p.writtenWhileStopped(o, "spec") || p.writtenWhileStopped(o, "data") {
			return true
		}
	}
	return false
}

// writtenWhileStopped reports whether managedFields show that a field may have been written since the
// operator stopped or was paused.
func (p *pool) writtenWhileStopped(o *model.Object, path ...string) bool {
	block, _ := p.basePool.Blocked()
	since := block.Changed
	if active, _ := p.basePool.Conditions.Get("ReconciliationActive"); active.False() {
		since = active.Changed
	}

	written := conditions.FieldEditedAt(o, path...)
	return !written.IsZero() && written.After(since.Add(-time.Minute)) // one apply writes several objects
}
