package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
)

// If a ClusterClass or one of its templates is missing, pools are generated from empty templates instead.
// External patches are left out too. This file decides whether comparing such pools can still be trusted.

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
	case comparison.replaces: // the pool may only seem to roll, because one state lacks a template
		return !t.rollsRegardlessOfTemplates(p, before, after)
	case comparison.mayReplace && p.isWorkerEntry():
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
	return !t.classAppearsOrDisappears() || versionsDiffer(before.Object, after.Object)
}

// canRuleOutRollout is called for a pool whose generated objects show no rollout, although the class or
// a template is missing. It reports whether that result can be trusted: if both classes lack the same
// templates and the patches ran, or if nothing that the pool is generated from changes.
func (t *topology) canRuleOutRollout(p *pool) bool {
	oldClass := t.before.blueprint
	newClass := t.after.blueprint
	if oldClass.hasExtensions() || newClass.hasExtensions() {
		return t.keepsMachinesWithExtensions(p)
	}

	bothExist := oldClass != nil && newClass != nil
	patchesRan := bothExist && !t.after.unpatched
	if patchesRan && slices.Equal(oldClass.Missing, newClass.Missing) {
		return true
	}
	return t.samePoolInputs(p) || t.keepsMachinesWithoutClass(p)
}
