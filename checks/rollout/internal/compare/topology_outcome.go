package compare

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// poolOutcome says what the change does to one pool of a topology, from the objects that are generated
// for the pool before and after the change.
func (t *topology) poolOutcome(p *pool) outcome {
	if t.isRefused() {
		return refusedThroughOtherObject()
	}

	before, existed := t.before.generatedPool(p.key)
	// The control plane may still run another version than the old topology asks for. That counts only
	// if the change releases or redirects the upgrade.
	if running := p.observedControlPlaneVersion(); running != "" && existed && !p.keepsRequestedVersion {
		before.Object = runtime.DeepCopyJSON(before.Object)
		_ = unstructured.SetNestedField(before.Object, running, "spec", "version")
	}

	after, isGenerated := t.after.generatedPool(p.key)
	var refusals []engine.Refusal
	if isGenerated {
		byProvider := p.admitGeneratedByProvider(before, after)
		refusals = append(p.admitGenerated(before, after), byProvider.refusals...)
		p.possibleRefusals = byProvider.doubts
	}
	switch {
	case t.assessment.isAdmitted(t.new), len(t.after.refusals) > 0: // isRefused has excused the invalid variables.
		return t.outcomeDespiteRefusal(p, t.generatedOutcome(p, before, after), refusals)
	case len(refusals) > 0:
		return refused(refusals)
	}
	return t.generatedOutcome(p, before, after)
}

// generatedOutcome is the outcome of a pool whose Cluster and generated objects the API server takes.
func (t *topology) generatedOutcome(p *pool, before, after engine.Made) outcome {
	_, existed := t.before.generatedPool(p.key)
	failure, failed := t.generationFailure()
	isNewTopology := !t.hadTopology()
	switch {
	case t.usesRefusedTemplate(after):
		return refusedThroughOtherObject()
	case isNewTopology && failed && p.key.isControlPlane():
		return unchanged().withNote(failure) // one note covers the whole Cluster
	case isNewTopology:
		return unchanged()
	case failed && t.keepsFailingPatch() && t.isUntouched(p):
		return unchanged().withNote(failure) // An old fault must not block the syncs of all other clusters.
	case failed:
		return unknown(failure)
	case !existed:
		return unchanged() // a new pool has no machines to replace
	case t.deferrals[p.key] == deferredAndBehind:
		return unchanged() // the controller does not touch a deferred pool whose version is behind the Cluster's
	}

	result := t.comparePool(p, before, after)

	// Each of these may turn the answer into "unknown".
	result = t.doubtIfMayRollAnyway(result, p, before, after)
	result = t.doubtIfTemplateMayBeRefused(result, before, after)
	return t.doubtIfDeferred(result, p)
}

// refusedThroughOtherObject is the outcome of a pool whose Cluster, class or template admission rejects.
func refusedThroughOtherObject() outcome { return refused(nil) }

// comparePool decides whether an existing pool rolls. before and after each hold what the topology controller
// generates for it: a control plane, MachineDeployment or MachinePool, with its templates.
func (t *topology) comparePool(p *pool, before, after engine.Made) outcome {
	comparison, err := p.compareGenerated(before, after)
	if err != nil {
		return unknown(model.NotEvaluated{
			ID:      "topology",
			Because: "the objects generated for " + p.title() + " cannot be compared: " + err.Error(),
			How:     "correct the template",
		})
	}
	description := p.providerDescription(after)
	if !description.HasMachines() {
		return unchanged()
	}

	// The input may lack the ClusterClass or some of its templates.
	classNote, classIncomplete := t.missingClassNote()
	needsWholeClass := classIncomplete && t.dependsOnMissingParts(p, comparison, before, after)

	// A MachinePool that names a fixed image keeps its instances when its version changes.
	fixedImageField := description.FixedImage(infrastructureOf(before), infrastructureOf(after))
	if p.isDescribedMachinePool(description) {
		// Without the class, the image is unknown, so it may be fixed too.
		imageMayBeFixed := needsWholeClass || fixedImageField != ""
		p.ByImage = imageMayBeFixed // keeps later steps from counting a new version alone as a rollout

		// Rules warn of these edits, which never reach the instances.
		p.IgnoredEdits = comparison.ignored
		if versionsDiffer(before.Object, after.Object) {
			p.fixedImageField = fixedImageField
		}
	}

	// An incomplete class makes the comparison unreliable, whatever it found.
	if needsWholeClass {
		return t.withCausesAndSchedule(unknown(classNote), p, comparison)
	}
	if comparison.manualReason != "" { // It needs a manual rollout.
		return t.withCausesAndSchedule(unknown(manualRolloutNote(p.title(), comparison.manualReason)), p, comparison)
	}
	if comparison.replaces {
		return t.replacementOutcome(p, comparison, before, after)
	}
	return t.outcomeWithoutReplacingEdit(p, comparison, after, fixedImageField)
}

// replacementOutcome is the outcome of a pool that rolls. For the report, it records in p how the templates
// change, and how to avoid the rollout if its only cause is the order of kubeadm's arguments.
func (t *topology) replacementOutcome(p *pool, comparison generatedComparison, before, after engine.Made) outcome {
	p.TemplateChanges = t.templateChanges(before, after)
	p.orderRemedy = p.generatedOrderRemedy(before, after)
	return replaces(comparison.strategy, t.findCauses(p, Yes)).scheduled(comparison.due, comparison.strategy)
}

// outcomeWithoutReplacingEdit decides between "unchanged" and "unknown" if no edit is known to replace machines.
func (t *topology) outcomeWithoutReplacingEdit(p *pool, comparison generatedComparison, after engine.Made, fixedImageField string) outcome {
	mayCatchUpOnUpgrade := t.deferrals[p.key] == resumedMaybeBehind && fixedImageField == ""
	switch {
	case comparison.mayReplace:
		_, providerKind := provider.GroupKind(p.providerState(after, after.Object).Object)
		return t.withCausesAndSchedule(unknown(unknownEffectNote(p.title(), providerKind, "these settings")), p, comparison)
	case mayCatchUpOnUpgrade:
		return t.withCausesAndSchedule(unknown(model.NotEvaluated{
			ID:      "machines",
			Because: "upgrades of " + p.title() + " were deferred before this change, and the base does not show whether an upgrade is waiting",
			How:     "add the " + p.Kind + " to --base, or use --base live",
		}), p, comparison)
	}

	// No edit replaces machines now. But ending a pause or OnDelete lets earlier edits take effect.
	result := unchanged()
	result.editsNewMachines = comparison.providerObjectsDiffer
	if reason := t.resumeReason(p); !reason.IsZero() {
		result = unknown(t.assessment.pendingChangesNote(reason))
	}
	if !comparison.due.IsZero() { // It is scheduled for later.
		return t.withCausesAndSchedule(result, p, comparison)
	}
	return result
}

func (t *topology) withCausesAndSchedule(result outcome, p *pool, comparison generatedComparison) outcome {
	return result.because(t.findCauses(p, result.rolls)).scheduled(comparison.due, comparison.strategy)
}

// isDescribedMachinePool reports whether p is a MachinePool whose provider's rollout behaviour is known.
func (p *pool) isDescribedMachinePool(description *provider.Kind) bool {
	// Among the entries of spec.topology.workers, only MachinePools have provider descriptions.
	return p.isWorkerEntry() && description.Described()
}
