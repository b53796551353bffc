package trial

import (
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

// exportFunction evaluates a call whose first argument is an export: a stand-in for captf_cluster_outputs
// or a value inside it, which is not null but has no type yet. It handles the functions that need no type.
// For the others, exportsAsArgument chooses one.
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

	// Modules use these functions to test whether the cluster exports anything.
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

// exportsAsArgument converts an export to the type that a function expects as its nth argument.
func exportsAsArgument(function string, n int, v cty.Value) cty.Value {
	if e := exportOf(v); e != nil {
		v = e.argumentOf(function, n)
	}
	switch function {
	case "concat", "coalescelist", "element", "slice", "one", "length", "keys", "values", "merge", "lookup":
		return v // These functions do not look into the elements.
	}
	return exportsToUnknown(v)
}

// argumentOf converts the export to a text, map or list, whichever the function takes as its nth
// argument.
func (e *export) argumentOf(function string, n int) cty.Value {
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
		if e.hasEntryPerZone() && n == 0 {
			return e.asList()
		}
	case "merge":
		if strings.HasSuffix(e.name, "labels") || strings.HasSuffix(e.name, "tags") {
			return cty.EmptyObjectVal // This keeps the module's own labels or tags known.
		}
	}
	return exportsToUnknown(e.value())
}
