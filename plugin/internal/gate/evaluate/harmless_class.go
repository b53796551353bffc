package evaluate

import (
	"regexp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// isHarmlessClassField reports whether an edit of a ClusterClass replaces no machine in any of its Clusters.
func (c *objectChange) isHarmlessClassField(f field) bool {
	if c.patchMayReadMetadata(f) {
		return false
	}
	if f.within(harmlessInClass) || documentsVariable(f) {
		return true
	}
	return addsOrRemovesWorkerClass(f) || c.addsUnusedVariables(f)
}

var harmlessInClass = slices.Concat(
	patterns("spec.availabilityGates", "spec.patches.*.description", "spec.variables.*.metadata", "spec.variables.*.deprecatedV1Beta1Metadata"),
	patternsBelow("spec.controlPlane.", inPlaceFields),
	patternsBelow("spec.workers.*.*.", inPlaceFields),
)

// metadataBuiltins maps a builtin variable to the labels and annotations of a class that are merged into it.
var metadataBuiltins = map[string][]pattern{
	"builtin.controlPlane.metadata":      patterns("spec.controlPlane.metadata"),
	"builtin.machineDeployment.metadata": patternsBelow("spec.workers.machineDeployments.*.", []string{"metadata", "template.metadata"}),
	"builtin.machinePool.metadata":       patternsBelow("spec.workers.machinePools.*.", []string{"metadata", "template.metadata"}),
}

// patchMayReadMetadata reports whether a field is a label or annotation that a patch may copy into a template.
func (c *objectChange) patchMayReadMetadata(f field) bool {
	for builtin, fields := range metadataBuiltins {
		if f.within(fields) {
			patches := c.new.Find("spec", "patches")
			isExternal := func(patch model.Value) bool { return patch.Find("external").Exists() }
			readsIt := func(r patchvars.Read) bool { return r.Touches(builtin) }
			return slices.ContainsFunc(patches.Items(), isExternal) || slices.ContainsFunc(patchvars.OfPatches(patches), readsIt)
		}
	}
	return false
}

// addsUnusedVariables reports whether an edit only adds class variables that affect no existing
// Cluster: they are optional, have no default, and no patch reads them.
func (c *objectChange) addsUnusedVariables(f field) bool {
	if f.old.Exists() || !f.within(patterns("spec.variables")) {
		return false
	}
	var variables []model.Value
	switch {
	case f.is("spec.variables"):
		variables = f.new.Items()
	case f.is("spec.variables.*"):
		variables = []model.Value{f.new}
	default:
		return false
	}
	patches := manifest.Canonical(c.new.Find("spec", "patches"))
	for _, variable := range variables {
		name := variable.Find("name").Text()
		read := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `\b`).MatchString(patches)
		hasDefault := variable.Find("schema", "openAPIV3Schema", "default").Present()
		reachesEveryCluster := hasDefault || poolspec.IsTrue(variable.Find("required"))
		if read || reachesEveryCluster {
			return false
		}
	}
	return true
}

// addsOrRemovesWorkerClass is harmless, because admission refuses to remove a class that is in use.
func addsOrRemovesWorkerClass(f field) bool {
	addedOrRemoved := !f.old.Exists() || !f.new.Exists()
	return addedOrRemoved && slices.ContainsFunc([]string{"spec.workers", "spec.workers.*", "spec.workers.*.*"}, f.is)
}

// documentsVariable reports whether a field is the description or example of a variable.
func documentsVariable(f field) bool {
	last := len(f.path) - 1
	if !f.within(patterns("spec.variables.*.schema")) || slices.Contains(f.path, "default") {
		return false
	}
	// Directly below "properties", these words are the names of fields.
	return f.path[last-1] != "properties" && slices.Contains([]string{"description", "example"}, f.path[last])
}
