package trial

import (
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

// A pool's Terraform module reads the outputs of its cluster's module from var.captf_cluster_outputs. Their
// structure is unknown here, so that variable and each value in it is an export: a stand-in that is not null,
// and gets its type from the function that uses it.
//
//	lower(var.captf_cluster_outputs.name)        a text
//	sort(var.captf_cluster_outputs.subnet_ids)   a list with an entry per zone, judging by the name

// exportFunction evaluates a call whose first argument is an export, if the function needs no type.
func (s *scope) exportFunction(name string, args []cty.Value) (v cty.Value, handled bool) {
	if text, _ := AsString(args[0]); name == "jsondecode" && text == exportsJSON {
		return s.run.readInput(contract.ClusterOutputs), true
	}
	e := exportOf(args[0])
	if e == nil {
		return cty.NilVal, false
	}

	switch name {
	case "coalesce", "tolist", "tomap", "sensitive", "nonsensitive":
		return args[0], true
	case "lookup":
		if len(args) > 1 {
			return e.child(PartialToUnknown(args[1])), true
		}
	}

	// Modules use these functions to test whether the cluster exports anything. It is assumed to have
	// one output, of unknown name.
	if e.role == allExports {
		switch name {
		case "jsonencode":
			return cty.StringVal(exportsJSON), true
		case "keys":
			return StringList(UnknownMark), true
		case "length":
			return cty.NumberIntVal(1), true
		}
	}
	return cty.NilVal, false
}

// exportsJSON is what jsonencode makes of captf_cluster_outputs, and what jsondecode turns back into it.
const exportsJSON = `{"cluster":"` + exportKey + `"}`

// exportsAsArgument prepares the nth argument of any other call. An export gets the type that the function
// expects. Exports inside a list or map become unknown values if the function would read them.
func exportsAsArgument(function string, n int, v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		v = e.withTypeExpectedBy(function, n)
	}
	switch function {
	case "concat", "coalescelist", "element", "slice", "one", "length", "keys", "values", "merge", "lookup":
		return v // These functions do not look into the elements.
	}
	return exportsToUnknown(v)
}

// withTypeExpectedBy converts the export to a text, map or list, whichever the function takes as its nth
// argument. A list can be simulated only if it has an entry per zone, since its length is then known.
func (e *export) withTypeExpectedBy(function string, n int) cty.Value {
	switch function {
	case "tostring", "lower", "upper", "trimspace", "format":
		return e.asText()
	case "keys", "values":
		return e.asMap()
	case "concat", "coalescelist", "setunion", "setsubtract", "setintersection":
		if e.hasEntryPerZone() {
			return e.asList()
		}
	case "sort", "distinct", "toset", "compact", "length", "element", "slice", "contains":
		if e.hasEntryPerZone() && n == 0 { // Only their first argument is a list.
			return e.asList()
		}
	case "merge":
		if strings.HasSuffix(e.name, "labels") || strings.HasSuffix(e.name, "tags") {
			return cty.EmptyObjectVal // This keeps the module's own labels or tags known.
		}
	}
	return exportsToUnknown(e.value())
}
