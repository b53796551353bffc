package flow

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

// Write-only arguments are not stored in the state, so Terraform cannot see that they changed. It sends
// one only when its version argument changes. For pairs that the table of resource types lacks, the
// convention is value_wo and value_wo_version.
const (
	writeOnlySuffix = "_wo"
	versionSuffix   = "_version"
)

// writeOnlyVersionArgument returns the version argument of a write-only argument, or "" for any other.
func (n *Node) writeOnlyVersionArgument(name string) string {
	if n.typeFacts != nil && n.typeFacts.WriteOnly[name] != "" {
		return n.typeFacts.WriteOnly[name]
	}
	if strings.HasSuffix(name, writeOnlySuffix) {
		return name + versionSuffix
	}
	return ""
}

// limitWriteOnlyTaints returns the arguments v, in which a write-only argument depends only on the
// inputs that also change its version. Here a new var.bootstrap_data never reaches the cloud, so the
// dependency of value_wo on it is dropped:
//
//	value_wo         = var.bootstrap_data
//	value_wo_version = 1
func (n *Node) limitWriteOnlyTaints(v *Value) *Value {
	if len(v.fields) == 0 || v.isWholeResource() {
		return v
	}
	out := v
	for _, name := range slices.Sorted(maps.Keys(v.fields)) {
		if limited := n.limitedArgument(v, name); limited != v.fields[name] {
			changed := *out // Values are shared, so change a copy.
			changed.fields = withField(out.fields, name, limited)
			out = &changed
		}
	}
	return out
}

// limitedArgument returns one argument of a block, unchanged unless it is or holds a write-only one.
func (n *Node) limitedArgument(block *Value, name string) *Value {
	argument := block.fields[name]
	versionName := n.writeOnlyVersionArgument(name)
	if versionName == "" {
		if argument.isList { // It may be nested blocks.
			return n.limitWriteOnlyTaints(argument)
		}
		return argument
	}

	var changesVersion Taint
	if version := block.fields[versionName]; version != nil {
		changesVersion = version.totalTaint()
	}
	return argument.mapTaints(func(t Taint) Taint { return intersect(changesVersion, t) })
}

// whyArgumentIsStale explains why a change of an input does not update the resource, although an argument
// reads it. The argument is then either write-only or in ignore_changes.
func (n *Node) whyArgumentIsStale(input inputSet) (why string, at hcl.Range) {
	arguments := n.writtenArguments().fields
	for _, name := range slices.Sorted(maps.Keys(arguments)) {
		mayReadInput := arguments[name].totalTaint().certainty(input) != No
		if n.Argument(name).certainty(input) != No || !mayReadInput { // The input is applied, or the argument does not read it.
			continue
		}
		if version := n.writeOnlyVersionArgument(name); version != "" && !n.Ignores(name) {
			return n.address + "." + name + " is sent only when " + version + " changes, and " + version + " does not depend on the data", n.RangeOf(name)
		}
		return n.address + "." + name + " is listed in ignore_changes", n.ignoreChangesRange()
	}
	return "", hcl.Range{}
}

// WriteOnly reports whether an argument is write-only.
func (n *Node) WriteOnly(argument string) bool { return n.writeOnlyVersionArgument(argument) != "" }
