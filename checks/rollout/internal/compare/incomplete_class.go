package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// If a ClusterClass or one of its templates is missing, pools are generated from empty templates instead.
// External patches are left out too. This file decides whether comparing such pools can still be trusted.

// dependsOnMissingParts reports whether a missing class, a missing template or an external patch could
// overturn a comparison. A new Kubernetes version rolls a MachineDeployment whatever its class says, but
// only the class shows what a new value of a variable does. before and after are the pool's generated
// object and templates.
func (t *topology) dependsOnMissingParts(p *pool, comparison generatedComparison, before, after engine.Made) bool {
	providerRules := p.providerDescription(after)
	isMachinePoolOfKnownProvider := p.isDescribedMachinePool(providerRules)
	switch {
	case isMachinePoolOfKnownProvider:
		// With some providers, the image decides whether a new version rolls. An empty template shows none.
		imageDecides := versionsDiffer(before.Object, after.Object) && providerRules.ImageField != ""
		lacksImage := imageDecides && len(specOf(infrastructureOf(after))) == 0
		return !t.canRuleOutRollout(p) || lacksImage
	case comparison.replaces: // the pool may only seem to roll, because one state lacks a template
		return !t.rollsRegardlessOfTemplates(p, before, after)
	case comparison.mayReplace && p.isWorkerEntry(): // A field of workers changes whose effect is unknown.
		return true
	}
	return !t.canRuleOutRollout(p)
}

// rollsRegardlessOfTemplates reports whether the generated object itself replaces the machines, so
// that the content of its templates does not matter.
func (t *topology) rollsRegardlessOfTemplates(p *pool, before, after engine.Made) bool {
	withOldTemplates, err := p.compareGenerated(before, engine.Made{Object: after.Object, Templates: before.Templates})
	if err != nil || !withOldTemplates.replaces {
		return false
	}
	if t.classAppearsOrDisappears() {
		// Only one state has the real class, which may account for any difference except the version.
		return versionsDiffer(before.Object, after.Object)
	}
	return true
}

// canRuleOutRollout reports whether a result of "no rollout" can be trusted although parts are missing.
func (t *topology) canRuleOutRollout(p *pool) bool {
	oldClass := t.before.blueprint
	newClass := t.after.blueprint
	if oldClass.hasExtensions() || newClass.hasExtensions() {
		return t.keepsMachinesWithExtensions(p)
	}

	bothExist := oldClass != nil && newClass != nil
	patchesRan := bothExist && !t.after.unpatched
	if patchesRan && slices.Equal(oldClass.Missing, newClass.Missing) {
		return true // Both states got the same empty templates, so any effect of a patch would show.
	}
	// Otherwise the edit must leave the pool's inputs alone, or be routine, such as a new size.
	return t.samePoolInputs(p) || t.keepsMachinesWithoutClass(p)
}
