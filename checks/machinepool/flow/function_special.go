package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// evalSpecialFunction returns the inputs that a call depends on (its taints), for the functions that
// need a rule of their own. For a collection, ownTaint has the inputs that decide its keys and length, and
// anyElement those of its elements. So keys and length pass on only ownTaint.
//
// A taint also tracks whether the value contains the bootstrap data, and in which encoding. An indirect
// dependency is one in which an input decides the value, but is not contained in it.
func (i *moduleInstance) evalSpecialFunction(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	switch name {
	case "ephemeralasnull":
		// Terraform replaces ephemeral values by null, which depends on nothing.
		if i.transitiveReferences(x.Args[0]).hasEphemeral(i.run.root.module) {
			return untainted
		}
		return args[0]
	case "toset":
		return i.evalToSet(args[0])
	case "chunklist": // Each chunk is a list that may have any of the elements.
		return &Value{ownTaint: args[0].ownTaint, anyElement: args[0].asUnorderedList(), isList: true}
	case "length":
		return i.evalLength(args[0])
	case "substr":
		return i.evalSubstr(e, name, x, args)
	case "merge":
		return mergeObjects(args)
	case "flatten":
		return evalFlatten(args[0])
	case "one", "element":
		return evalElement(args)
	case "lookup":
		return i.evalLookup(e, x, args)
	case "keys":
		return &Value{ownTaint: args[0].ownTaint, anyElement: valueWithTaint(args[0].ownTaint), isList: true}
	case "values": // Which value gets which index is not tracked.
		return args[0].asUnorderedList()
	case "zipmap":
		if len(args) < 2 {
			// A call such as zipmap(pair...) has the keys and the values in one argument.
			return valueWithTaint(totalTaintOf(args))
		}
		return &Value{ownTaint: join(args[0].totalTaint(), args[1].ownTaint), anyElement: args[1].element()}
	case "base64encode", "base64gzip", "textencodebase64":
		return i.evalBase64Encode(args)
	case "base64decode", "textdecodebase64":
		return i.evalBase64Decode(x, args[0])
	case "range":
		return evalRange(args)
	case "setintersection", "setproduct", "setsubtract", "matchkeys":
		return i.combineSets(name, args)
	}
	// The others, such as join, format and jsonencode, build a text from their arguments.
	return i.embeddedInText(totalTaintOf(args))
}

// evalLength lowers each dependency from Yes to Maybe, because a value can change and keep its length.
// One on an impure function, such as timestamp(), stays Yes, since the length is then unknown in every plan.
func (i *moduleInstance) evalLength(v *Value) *Value {
	return valueWithTaint(i.lowerToMaybeUnlessImpure(asIndirectDependency(v.ownTaint)))
}

// evalRange handles range. When n changes, range(n) gains or loses elements, but the others stay the
// same. That is not assumed if there is a step or the start varies.
func evalRange(args []*Value) *Value {
	t := asIndirectDependency(totalTaintOf(args))
	hasStep := len(args) > 2
	startVaries := len(args) == 2 && !args[0].totalTaint().None()
	if hasStep || startVaries {
		return valueWithTaint(t)
	}
	return &Value{ownTaint: t, anyElement: untainted, isList: true, elementsSurviveResize: true}
}

// evalElement handles one(list) and element(list, index), which may return any element.
func evalElement(args []*Value) *Value {
	out := args[0].element()
	if !args[0].isCollection() {
		out = args[0]
	}
	for _, a := range args[1:] {
		out = out.withTaint(asIndirectDependency(a.totalTaint()))
	}
	return out
}
