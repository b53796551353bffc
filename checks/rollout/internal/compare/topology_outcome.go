package compare

import (
	"slices"
	"time"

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
		return refused(nil)
	}

	before, existed := t.before.generatedPool(p.key)
	// The control plane may still run another version than the old topology asks for.
	if running := p.observedControlPlaneVersion(); running != "" && existed {
		before.Object = runtime.DeepCopyJSON(before.Object)
		_ = unstructured.SetNestedField(before.Object, running, "spec", "version")
	}

	after, isGenerated := t.after.generatedPool(p.key)
	if isGenerated {
		if refusals := p.admitGenerated(before, after); len(refusals) > 0 {
			return refused(refusals)
		}
	}

	failure, failed := t.generationFailure()
	isNewTopology := t.old == nil
	switch {
	case t.usesRefusedTemplate(after):
		return refused(nil)
	case isNewTopology && failed && p.key.isControlPlane():
		return unchanged().withNote(failure) // one note covers the whole Cluster
	case isNewTopology:
		return unchanged()
	case failed:
		return unknown(failure)
	case !existed:
		return unchanged() // a new pool has no machines to replace
	case t.deferrals[p.key] == deferredAndBehind:
		return unchanged() // the controller does not touch a deferred pool that is behind
	}
	return t.withDoubts(t.comparePool(p, before, after), p, before, after)
}

// comparePool compares the old and new generated objects of an existing pool. It also records in p the
// details that rules and reports add to the outcome.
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

	classNote, classIncomplete := t.missingClassNote()
	needsWholeClass := classIncomplete && t.dependsOnMissingParts(p, comparison, before, after)

	// A MachinePool that names a fixed image keeps its instances when its version changes.
	fixedImageField := description.FixedImage(infrastructureOf(before), infrastructureOf(after))
	if p.isDescribedMachinePool(description) {
		p.ignoredEdits = comparison.ignored
		p.ByImage = needsWholeClass || fixedImageField != ""
		if versionsDiffer(before.Object, after.Object) {
			p.fixedImageField = fixedImageField
		}
	}

	var result outcome
	switch {
	case needsWholeClass:
		result = unknown(classNote)
	case comparison.manualReason != "":
		result = unknown(manualRolloutNote(p.title(), comparison.manualReason))
	case comparison.Replace != "":
		p.TemplateChanges = t.templateChanges(before, after)
		p.orderRemedy = p.generatedOrderRemedy(before, after)
		return replaces(comparison.strategy, t.findCauses(p, Yes)).scheduled(comparison.Due, comparison.strategy)
	case comparison.Unsure != "":
		result = unknown(unknownEffectNote(p.title(), "these settings"))
	case t.deferrals[p.key] == resumedMaybeBehind && fixedImageField == "":
		result = unknown(model.NotEvaluated{
			ID:      "machines",
			Because: "upgrades of " + p.title() + " were deferred before this change, and the base does not show whether an upgrade is waiting",
			How:     "add the " + p.Kind + " to --base, or use --base live",
		})
	default:
		result = unchanged()
		if reason := t.resumeReason(p); !reason.IsZero() {
			result = unknown(pendingChangesNote(reason))
		}
		if comparison.Due.IsZero() {
			return result // no edit reaches the machines, so there is no cause to find
		}
	}
	return result.because(t.findCauses(p, result.rolls)).scheduled(comparison.Due, comparison.strategy)
}

// isDescribedMachinePool reports whether p is a MachinePool whose provider has a data file.
func (p *pool) isDescribedMachinePool(description *provider.Kind) bool {
	return p.isWorkerEntry() && description.Described()
}

// dependsOnMissingParts reports whether a missing class, a missing template or an external patch could
// overturn a comparison. A new Kubernetes version rolls a MachineDeployment whatever its class says, but
// only the class shows what a new value of a variable does.
func (t *topology) dependsOnMissingParts(p *pool, comparison generatedComparison, before, after engine.Made) bool {
	description := p.providerDescription(after)
	switch {
	case p.isDescribedMachinePool(description):
		needsImage := versionsDiffer(before.Object, after.Object) && description.ImageField != ""
		lacksImage := needsImage && len(specOf(infrastructureOf(after))) == 0
		return !t.canRuleOutRollout(p) || lacksImage
	case comparison.Replace != "": // the pool may only seem to roll, because one side lacks a template
		return !t.rollsRegardlessOfTemplates(p, before, after)
	case comparison.Unsure != "" && p.isWorkerEntry():
		return true
	}
	return !t.canRuleOutRollout(p)
}

// withDoubts makes a result unknown if it depends on something that the comparison cannot see.
func (t *topology) withDoubts(result outcome, p *pool, before, after engine.Made) outcome {
	// A field of a newer Cluster API, or a health check, may replace machines that seem to stay.
	if result.rolls == No {
		if note, edited := t.unknownFieldNote(p, before, after); edited {
			result = result.inDoubt(note)
		} else if reason := generatedRemediationReason(before, after); reason != "" && !p.Hosted {
			result = result.inDoubt(remediationNote(p.title(), reason))
		}
	}

	// The provider may refuse an in-place edit of a template, so a rollout that needs the edit is uncertain.
	i := slices.IndexFunc(t.assessment.maybeRefusedTemplates, func(o *model.Object) bool { return t.usesClassTemplate(after, o) })
	if i >= 0 && result.replacesNowOrLater() && !versionsDiffer(before.Object, after.Object) {
		o := t.assessment.maybeRefusedTemplates[i]
		result = result.inDoubt(model.NotEvaluated{
			ID:      "provider",
			Because: "the content of " + o.Kind + " " + o.Name + " is edited in place: " + RefusalRisk(o.GroupKind()),
			How:     "create a template with a new name; if you did not edit the template, use --base live, or save the base with `kubectl get --show-managed-fields`, so that defaults do not look like edits",
		})
	}

	if t.deferrals[p.key] == deferredMaybeBehind && result.replacesNowOrLater() {
		result.due = time.Time{} // a scheduled rollout may not reach the pool either
		result = result.inDoubt(model.NotEvaluated{
			ID:      "machines",
			Because: "the upgrade of " + p.title() + " is deferred, so Cluster API applies no change to the pool while its version is behind the Cluster's, and the base does not show the pool's version",
			How:     "add the " + p.Kind + " to --base, or use --base live",
		})
	}
	return result
}

// rollsRegardlessOfTemplates reports whether the generated object itself replaces the machines, so
// that the content of its templates does not matter.
func (t *topology) rollsRegardlessOfTemplates(p *pool, before, after engine.Made) bool {
	withOldTemplates, err := p.compareGenerated(before, engine.Made{Object: after.Object, Templates: before.Templates})
	if err != nil || withOldTemplates.Replace == "" {
		return false
	}
	return !t.hasClassOnOneSideOnly() || versionsDiffer(before.Object, after.Object)
}
