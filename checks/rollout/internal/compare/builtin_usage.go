package compare

import (
	"reflect"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Pools and Clusters that differ only in their names (duplicates) are evaluated once, and share the
// verdict. Whether that is right depends on what ClusterClass patches do with builtin variables:
//
//	{{ .builtin.controlPlane.version }}        is equal in duplicates, so they can share
//	{{ .builtin.cluster.name }}                copies a name that no change alters, so they can share
//	{{ if eq .builtin.cluster.name "prod" }}   branches on a name, so each is evaluated by itself

// A builtin that is in none of these lists turns the sharing off.
var (
	// topologyBuiltins only repeat fields of spec.topology, which is equal in duplicates.
	topologyBuiltins = []string{
		"builtin.cluster.topology", "builtin.controlPlane.version",
		"builtin.machineDeployment.version", "builtin.machineDeployment.class",
		"builtin.machinePool.version", "builtin.machinePool.class",
	}
	// networkAndMetadataBuiltins are equal in existing duplicates, but may differ between new ones.
	networkAndMetadataBuiltins = []string{"builtin.cluster.network", "builtin.cluster.metadata"}
	// replicaBuiltins make pools of different sizes differ.
	replicaBuiltins = []string{"builtin.controlPlane.replicas", "builtin.machineDeployment.replicas", "builtin.machinePool.replicas"}
	// nameBuiltins differ between duplicates, but a change does not alter them. Patches may copy them.
	nameBuiltins = []string{
		"builtin.cluster.name", "builtin.cluster.namespace",
		"builtin.controlPlane.name", "builtin.controlPlane.machineTemplate.infrastructureRef.name",
		"builtin.machineDeployment.name", "builtin.machineDeployment.topologyName",
		"builtin.machineDeployment.bootstrap.configRef.name", "builtin.machineDeployment.infrastructureRef.name",
		"builtin.machinePool.name", "builtin.machinePool.topologyName",
		"builtin.machinePool.bootstrap.configRef.name", "builtin.machinePool.infrastructureRef.name",
	}
)

// builtinUsage says how the patches of a class use builtin variables.
type builtinUsage struct {
	// branchesOnName is true if a patch may decide by a name, so that no verdict can be shared.
	branchesOnName bool
	writesName     bool // a patch may copy a name into a template
	readsReplicas  bool
	readsNamespace bool
}

func (u builtinUsage) union(other builtinUsage) builtinUsage {
	return builtinUsage{
		branchesOnName: u.branchesOnName || other.branchesOnName,
		writesName:     u.writesName || other.writesName,
		readsReplicas:  u.readsReplicas || other.readsReplicas,
		readsNamespace: u.readsNamespace || other.readsNamespace,
	}
}

// variableReads lists the variables that a list of patches, or any part of one, reads.
func variableReads(v model.Value) []patchvars.Read {
	var out []patchvars.Read
	for key, field := range v.Fields() {
		switch key {
		case "value": // a literal, even if it looks like a template
		case "variable":
			out = append(out, patchvars.OfVariable(field.Text()))
		case "template":
			out = append(out, patchvars.OfTemplate(field.Text())...)
		case "enabledIf":
			// A condition never just copies a variable, so Copied stays false.
			for _, r := range patchvars.OfTemplate(field.Text()) {
				out = append(out, patchvars.Read{Path: r.Path})
			}
		default:
			out = append(out, variableReads(field)...)
		}
	}
	for _, item := range v.Items() {
		out = append(out, variableReads(item)...)
	}
	return out
}

// builtinUsageOf classifies the variables that patches read. A read that is not known to be harmless
// counts as branching on a name.
func builtinUsageOf(patches model.Value) builtinUsage {
	var out builtinUsage
	for _, r := range variableReads(patches) {
		out.readsReplicas = out.readsReplicas || slices.ContainsFunc(replicaBuiltins, r.Touches)
		out.readsNamespace = out.readsNamespace || r.Touches("builtin.cluster.namespace")
		switch {
		case readsOnlyTopology(r), slices.ContainsFunc(networkAndMetadataBuiltins, r.Within): // equal in duplicates
		case r.Copied && slices.Contains(nameBuiltins, r.Path):
			out.writesName = true
		default:
			out.branchesOnName = true
			out.writesName = true
		}
	}
	return out
}

// readsOnlyTopology reports whether a read yields only values from spec.topology. Within means that the
// read is at or below a variable; Touches also matches a read of its parent.
func readsOnlyTopology(r patchvars.Read) bool {
	return !r.Touches("builtin") || slices.ContainsFunc(topologyBuiltins, r.Within) || slices.ContainsFunc(replicaBuiltins, r.Within)
}

// variesByCluster reports whether a class may generate different objects for Clusters that differ only
// in name or network.
func variesByCluster(spec model.Value) bool {
	for _, r := range variableReads(spec.Get("patches")) {
		if !readsOnlyTopology(r) {
			return true
		}
	}
	for _, template := range namingTemplates(spec) {
		if slices.ContainsFunc(patchvars.OfTemplate(template), func(r patchvars.Read) bool { return !r.Copied }) {
			return true
		}
	}
	return false
}

// namingTemplates lists the templates for the names of generated objects. Each worker's template is
// preceded by its class name, so that comparing two lists also shows a template that moves.
func namingTemplates(spec model.Value) []string {
	out := []string{spec.Get("infrastructureNamingStrategy", "template").Text()}
	parts := []model.Value{spec.Get("infrastructure"), spec.Get("controlPlane")}
	for _, workerKind := range workerKinds {
		parts = append(parts, spec.Get("workers", workerKind.listField).Items()...)
	}
	for _, part := range parts {
		if template := part.Get("naming", "template").Text() + part.Get("namingStrategy", "template").Text(); template != "" {
			out = append(out, part.Get("class").Text(), template)
		}
	}
	return out
}

// namingInputs returns the patches that write names, and the naming templates. If these change, one
// duplicate may roll while another does not.
func namingInputs(spec model.Value) []any {
	var out []any
	for _, patch := range spec.Get("patches").Items() {
		if data, err := poolspec.Decode(patch); err == nil && builtinUsageOf(patch).writesName {
			out = append(out, data)
		}
	}
	if out == nil {
		return nil
	}
	return append(out, namingTemplates(spec))
}

// builtinUsage combines the usage of the old and the new class.
func (t *topology) builtinUsage() builtinUsage {
	var out builtinUsage
	for _, v := range []*topologySide{&t.before, &t.after} {
		if v.blueprint != nil {
			out = out.union(v.blueprint.builtinUsage)
		}
	}
	if oldClass, newClass := t.before.blueprint, t.after.blueprint; oldClass != nil && newClass != nil {
		out.branchesOnName = out.branchesOnName || !reflect.DeepEqual(oldClass.namingInputs, newClass.namingInputs)
	}
	return out
}
