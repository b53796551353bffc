package predict

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// While the operator is paused or stopped by a mistake, the spec in the base (the existing state) is
// not what the nodes have. An edit that lets the operator continue rolls them only if the result
// differs from what is deployed. This file makes that comparison, and corrects the effects (what each
// edit does to the nodes). p.object is the NodePool after the change, and p.old the one in the base.
// p.oldWithChildren is p.old with its conditions, Secrets and workload (MachineDeployment or MachineSet).

func (p *pool) baseHasStatus() bool {
	if p.oldWithChildren == nil || p.old == nil {
		return false
	}
	return !p.old.Rendered() // Rendered means a manifest that no API server has seen
}

func (p *pool) baseIsFromCluster() bool { return p.baseHasStatus() && p.old.Origin.File == "" }

// failingStepInBase returns the first step of the operator's reconcile that fails for the existing
// pool.
func (p *pool) failingStepInBase() reconcile.Step {
	step := reconcile.None
	if !p.baseHasStatus() {
		return step
	}

	if b, _ := p.oldWithChildren.Blocked(); b.Holds() { // a condition still stops the operator
		step = reconcile.StepOf(b.Type, b.Message)
	}

	for _, stop := range p.stateBefore().mistakesOutsideConfigMaps() {
		if stop.Step.Silent() { // this step can fail without setting a condition
			step = reconcile.First(step, stop.Step)
		}
	}
	return step
}

func (p *pool) removesAllMistakes() bool {
	return len(p.stateBefore().allMistakes()) > 0 && len(p.stateAfter().allMistakes()) == 0
}

// mayRepairPool reports whether the change may remove the mistake that stops the operator.
func (p *pool) mayRepairPool() bool {
	step := p.failingStepInBase()
	if step == reconcile.None || len(p.stateAfter().allMistakes()) > 0 {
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
	return suppliesPullSecret(p.sides.head, p.oldWithChildren)
}

// clusterUpgradeAllowsRelease reports whether the change upgrades the HostedCluster far enough that the
// operator accepts the pool's pending release.
func (p *pool) clusterUpgradeAllowsRelease() bool {
	if _, pending := p.deployedVersion(); !pending || p.cluster.upgradeVersion.IsZero() {
		return false
	}

	upgraded := p.releases()
	upgraded.Cluster = p.cluster.upgradeVersion
	return upgraded.Refusal() == ""
}

func (p *pool) endsPause() bool {
	return p.baseHasStatus() && pauseEndsSooner(p.oldWithChildren, &nodepool.Pool{Object: p.object, Params: p.parameters})
}

// deployedVersion returns the release that the nodes were given. otherIsPending is true if the base
// requests another one, which the stopped or paused operator has not applied.
func (p *pool) deployedVersion() (version nodepool.Fact, otherIsPending bool) {
	if !p.baseHasStatus() {
		return p.oldVersion, false
	}
	if p.failingStepInBase() == reconcile.None && !p.oldWithChildren.Paused() {
		return p.oldVersion, false
	}

	deployed := ""
	if w := p.oldWithChildren.Workload; w != nil {
		deployed = w.Version
	} else if c, _ := p.oldWithChildren.Conditions.Get(nodepool.UpdatingVersion); c.False() {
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
	return p.withCaveatIfNotCompared(effects)
}

func mayRoll(effects []effect) bool {
	return slices.ContainsFunc(effects, func(e effect) bool { return e.rolls != nodepool.No })
}

// withCaveatIfNotCompared warns if nothing rolls, but the deployed template or configuration is
// unknown.
func (p *pool) withCaveatIfNotCompared(effects []effect) []effect {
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

	reason := "nodes still roll if " + edit + " also changed the " + strings.Join(notCompared, " or ") + "; the base does not show what is deployed"
	return append(effects, effect{rolls: nodepool.No, reason: wording.Unstored(reason)})
}

// withPendingPayload corrects the effects for an earlier change of the ignition payload that the
// operator has not applied yet. That change reaches the nodes now, unless the new edits revert it.
func (p *pool) withPendingPayload(effects []effect) []effect {
	// Tuning enters the payload only once the operator accepts it, so no hash shows a pending edit.
	if p.failingStepInBase() == reconcile.Tuning {
		downgradeToUnknown(effects, func(e effect) bool { return e.field == "spec."+tuningConfigs.field })
	}

	pending := p.payloadPending()
	if pending == nodepool.No {
		return effects // the base has the deployed payload, so comparing with the base is correct
	}

	// A new edit of the payload may revert the pending one.
	if slices.ContainsFunc(effects, mayEditPayload) {
		pending = nodepool.Unknown
		downgradeToUnknown(effects, func(e effect) bool { return !e.onlyTemplate && !e.editsRelease })
	}

	alreadyMayRoll := slices.ContainsFunc(effects, func(e effect) bool { return !e.onlyTemplate && e.rolls != nodepool.No })
	if alreadyMayRoll {
		return effects
	}
	if !p.mayRepairPool() && !p.referencedObjectsEditedWhileStopped() {
		return effects // the change only ends a pause, and pauseEffect already reports the pending change
	}

	phrase := configMayBeUndeployed
	if pending == nodepool.Yes {
		phrase = pendingChangeRolls
	}
	return append(effects, effect{rolls: pending, resumesPool: true, reason: phrase.With(reconcilesAgain)})
}

func mayEditPayload(e effect) bool {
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
			effects[i] = e.revised(nodepool.Unknown, mayOnlyRestore)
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
	case !p.stoppedByNonConfigField(), p.poolEditedWhileStopped(), p.referencedObjectsEditedWhileStopped(), p.configMayBePending():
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

// poolEditedWhileStopped reports whether the NodePool has had other edits, since its last complete
// reconcile, than the one that stopped or paused it.
func (p *pool) poolEditedWhileStopped() bool {
	// This condition is written last, after the workload.
	last, found := p.oldWithChildren.Conditions.Get("AutorepairEnabled")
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

// referencedObjectsEditedWhileStopped reports whether the HostedCluster, a ConfigMap or the pool's HAProxy
// annotation may have changed since the operator stopped. The pool's generation shows none of them.
func (p *pool) referencedObjectsEditedWhileStopped() bool {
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
	block, _ := p.oldWithChildren.Blocked()
	since := block.Changed
	if active, _ := p.oldWithChildren.Conditions.Get("ReconciliationActive"); active.False() {
		since = active.Changed
	}

	written := conditions.FieldEditedAt(o, path...)
	return !written.IsZero() && written.After(since.Add(-time.Minute)) // one apply writes several objects
}
