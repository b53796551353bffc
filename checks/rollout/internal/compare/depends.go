package compare

import (
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/patchvars"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// This file says which builtin variables a class may read if twins are to share a verdict.
// A variable that no list has sends every pool and Cluster the slow way.
var (
	// declaredBuiltins repeat what the topology or the entry says.
	declaredBuiltins = []string{
		"builtin.cluster.topology", "builtin.controlPlane.version",
		"builtin.machineDeployment.version", "builtin.machineDeployment.class",
		"builtin.machinePool.version", "builtin.machinePool.class",
	}
	// comparedBuiltins are in the fingerprint of an existing Cluster, but not in that of a new one.
	comparedBuiltins = []string{"builtin.cluster.network", "builtin.cluster.metadata"}
	// replicaBuiltins make the size a part of the signature.
	replicaBuiltins = []string{"builtin.controlPlane.replicas", "builtin.machineDeployment.replicas", "builtin.machinePool.replicas"}
	// nameBuiltins differ between twins, but not between the two sides. They may be copied.
	nameBuiltins = []string{
		"builtin.cluster.name", "builtin.cluster.namespace",
		"builtin.controlPlane.name", "builtin.controlPlane.machineTemplate.infrastructureRef.name",
		"builtin.machineDeployment.name", "builtin.machineDeployment.topologyName",
		"builtin.machineDeployment.bootstrap.configRef.name", "builtin.machineDeployment.infrastructureRef.name",
		"builtin.machinePool.name", "builtin.machinePool.topologyName",
		"builtin.machinePool.bootstrap.configRef.name", "builtin.machinePool.infrastructureRef.name",
	}
)

// depends says by what the patches of a class can tell twins apart.
type depends struct {
	// names is true if a patch may decide by a name, so that nothing is shared.
	names bool
	// written is true if a name may be in what the patches write.
	written  bool
	replicas bool
	// namespace is true if a patch reads it, which makes it a part of the fingerprint.
	namespace bool
}

func (d depends) or(o depends) depends {
	return depends{d.names || o.names, d.written || o.written, d.replicas || o.replicas, d.namespace || o.namespace}
}

// readsOf lists what patches read, given a list of them or any part of one.
func readsOf(v model.Value) []patchvars.Read {
	var out []patchvars.Read
	for key, field := range v.Fields() {
		switch key {
		case "value": // no template, whatever it looks like
		case "variable":
			out = append(out, patchvars.OfVariable(field.Text()))
		case "template":
			out = append(out, patchvars.OfTemplate(field.Text())...)
		case "enabledIf":
			for _, r := range patchvars.OfTemplate(field.Text()) {
				out = append(out, patchvars.Read{Path: r.Path})
			}
		default:
			out = append(out, readsOf(field)...)
		}
	}
	for _, item := range v.Items() {
		out = append(out, readsOf(item)...)
	}
	return out
}

func dependsOn(patches model.Value) depends {
	var out depends
	for _, r := range readsOf(patches) {
		out.replicas = out.replicas || slices.ContainsFunc(replicaBuiltins, r.Touches)
		out.namespace = out.namespace || r.Touches("builtin.cluster.namespace")
		switch {
		case isDeclared(r), slices.ContainsFunc(comparedBuiltins, r.Within):
		case r.Copied && slices.Contains(nameBuiltins, r.Path):
			out.written = true
		default:
			out.names, out.written = true, true
		}
	}
	return out
}

// isDeclared reports whether a read yields only what spec.topology says.
func isDeclared(r patchvars.Read) bool {
	return !r.Touches("builtin") || slices.ContainsFunc(declaredBuiltins, r.Within) || slices.ContainsFunc(replicaBuiltins, r.Within)
}

// personal reports whether a class may make something else of a new Cluster because of its
// name or network.
func personal(spec model.Value) bool {
	for _, r := range readsOf(spec.Get("patches")) {
		if !isDeclared(r) {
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

// namingTemplates make the names of generated objects. Each is preceded by its class, if any.
func namingTemplates(spec model.Value) []string {
	out := []string{spec.Get("infrastructureNamingStrategy", "template").Text()}
	parts := []model.Value{spec.Get("infrastructure"), spec.Get("controlPlane")}
	for _, lane := range lanes {
		parts = append(parts, spec.Get("workers", lane.list).Items()...)
	}
	for _, part := range parts {
		if template := part.Get("naming", "template").Text() + part.Get("namingStrategy", "template").Text(); template != "" {
			out = append(out, part.Get("class").Text(), template)
		}
	}
	return out
}

// naming is all that decides where names are written, and what they are. If it changes, one
// twin may get what it had while another does not.
func naming(spec model.Value) []any {
	var out []any
	for _, patch := range spec.Get("patches").Items() {
		if data, err := poolspec.Plain(patch); err == nil && dependsOn(patch).written {
			out = append(out, data)
		}
	}
	if out == nil {
		return nil
	}
	return append(out, namingTemplates(spec))
}

// depends joins both sides.
func (t *topology) depends() depends {
	var out depends
	for _, v := range []*view{&t.before, &t.after} {
		if v.blueprint != nil {
			out = out.or(v.blueprint.depends)
		}
	}
	if b, a := t.before.blueprint, t.after.blueprint; b != nil && a != nil {
		out.names = out.names || !reflect.DeepEqual(b.naming, a.naming)
	}
	return out
}

// literals are the texts, other than names, that patches can put into the templates of a
// Cluster. One may take the place of a copied name. That changes nothing for the twin of that
// name, so such a twin shares no verdict.
type literals []string

func (t *topology) literals(on depends) literals {
	if !on.written {
		return nil
	}
	var out literals
	var own strings.Builder
	for _, v := range []*view{&t.before, &t.after} {
		if v.blueprint != nil {
			out = append(out, v.blueprint.literals())
			writeValues(&own, v.cluster.Get("spec", "topology"), false)
		}
	}
	return append(out, own.String())
}

func (l literals) hold(name string) bool {
	return slices.ContainsFunc(l, func(text string) bool { return strings.Contains(text, name) })
}

// classLiterals are those of the class and its templates.
func (b *blueprint) classLiterals() string {
	var out strings.Builder
	for _, o := range b.uses {
		writeValues(&out, o.Get("spec"), false)
	}
	return out.String()
}

// valueFields hold what can reach a template: not the names of pools, classes or references.
var valueFields = []string{"value", "default", "template"}

func writeValues(out *strings.Builder, v model.Value, inValue bool) {
	if inValue && v.IsScalar() {
		out.WriteString(v.Text() + "\n")
	}
	for key, field := range v.Fields() {
		if inValue {
			out.WriteString(key + "\n")
		}
		writeValues(out, field, inValue || slices.Contains(valueFields, key))
	}
	for _, item := range v.Items() {
		writeValues(out, item, inValue)
	}
}
