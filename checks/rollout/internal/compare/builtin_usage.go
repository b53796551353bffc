package compare

import (
	"reflect"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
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
	// forbidsSharing is true if the patches may treat duplicates differently.
	forbidsSharing bool
	writesName     bool // a patch may copy a name into a template
	readsReplicas  bool
	readsNamespace bool
}

func (u builtinUsage) union(other builtinUsage) builtinUsage {
	return builtinUsage{
		forbidsSharing: u.forbidsSharing || other.forbidsSharing,
		writesName:     u.writesName || other.writesName,
		readsReplicas:  u.readsReplicas || other.readsReplicas,
		readsNamespace: u.readsNamespace || other.readsNamespace,
	}
}

// builtinUsageOf classifies the variables that patches read. A read that is not known to be harmless
// forbids sharing.
//
// A read is Within a variable if it is at or below it. It also Touches the variables below itself: a read
// of builtin.cluster touches builtin.cluster.name.
func builtinUsageOf(patches model.Value) builtinUsage {
	var out builtinUsage
	for _, r := range patchvars.OfPatches(patches) {
		out.readsReplicas = out.readsReplicas || slices.ContainsFunc(replicaBuiltins, r.Touches)
		out.readsNamespace = out.readsNamespace || r.Touches("builtin.cluster.namespace")
		switch {
		case readsOnlyTopology(r), slices.ContainsFunc(networkAndMetadataBuiltins, r.Within): // equal in duplicates
		case r.Copied && slices.Contains(nameBuiltins, r.Path):
			out.writesName = true
		default:
			out.forbidsSharing = true
			out.writesName = true
		}
	}
	return out
}

// readsOnlyTopology reports whether a read yields only values from spec.topology.
func readsOnlyTopology(r patchvars.Read) bool {
	if !r.Touches("builtin") { // It is one of the user's variables.
		return true
	}
	return slices.ContainsFunc(topologyBuiltins, r.Within) || slices.ContainsFunc(replicaBuiltins, r.Within)
}

// variesByCluster is the stricter test for new Clusters, whose generated objects must pass admission. It
// reports whether a patch reads anything beyond spec.topology, or a naming template does more than copy a variable.
func variesByCluster(spec model.Value) bool {
	for _, r := range patchvars.OfPatches(spec.Get("patches")) {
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

// builtinUsage combines the usage of the old and the new class.
func (t *topology) builtinUsage() builtinUsage {
	var out builtinUsage
	for _, state := range []*topologyState{&t.before, &t.after} {
		if state.hasClass() {
			out = out.union(state.blueprint.builtinUsage)
		}
	}
	if oldClass, newClass := t.before.blueprint, t.after.blueprint; oldClass != nil && newClass != nil {
		// If the change edits a naming template, or a patch that writes a name, one duplicate may roll
		// while another does not.
		writesNamesDifferently := !reflect.DeepEqual(oldClass.nameUsage, newClass.nameUsage)
		out.forbidsSharing = out.forbidsSharing || writesNamesDifferently
	}
	return out
}
