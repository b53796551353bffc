package flow

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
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
// inputs that also change its version.
func (n *Node) limitWriteOnlyTaints(v *Value) *Value {
	if len(v.fields) == 0 || len(v.resources) > 0 {
		return v
	}
	out := v
	for _, name := range sortedKeys(v.fields) {
		f := v.fields[name]
		next := f
		if argument := n.writeOnlyVersionArgument(name); argument != "" {
			version := v.fields[argument]
			if version == nil {
				version = untainted
			}
			changes := version.totalTaint()
			next = f.mapTaints(func(t Taint) Taint { return intersect(changes, t) })
		} else if f.isList {
			next = n.limitWriteOnlyTaints(f)
		}
		if next != f {
			changed := *out
			changed.fields = withField(out.fields, name, next)
			out = &changed
		}
	}
	return out
}

// whyArgumentIsStale explains why a change of the source with this bit does not update the resource.
func (n *Node) whyArgumentIsStale(bit inputSet) (why string, at hcl.Range) {
	for _, name := range sortedKeys(n.writtenArguments().fields) {
		if n.writtenArguments().fields[name].totalTaint().certainty(bit) == No {
			continue
		}
		if version := n.writeOnlyVersionArgument(name); version != "" && !n.Ignores(name) {
			return n.address + "." + name + " is sent only when " + version + " changes, and " + version + " does not depend on the data", n.RangeOf(name)
		}
		return n.address + "." + name + " is listed in ignore_changes", n.ignoreChangesRange()
	}
	return "", hcl.Range{}
}

func (s *Sources) hasEphemeral(root *module.Module) bool {
	for _, name := range s.Inputs {
		if v := root.Variable(name); v != nil && v.Ephemeral != nil {
			if value, diags := v.Ephemeral.Expr.Value(nil); !diags.HasErrors() && textOf(value) == "true" {
				return true
			}
		}
	}
	return slices.ContainsFunc(s.Nodes, func(n *Node) bool { return n.resource.Mode == module.Ephemeral })
}

// WriteOnly reports whether an argument is write-only.
func (n *Node) WriteOnly(argument string) bool { return n.writeOnlyVersionArgument(argument) != "" }
