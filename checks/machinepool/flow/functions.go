package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// evalCall returns the taints of a function call: which tracked inputs its result depends on. A taint
// also records the encodings in which the value contains the bootstrap payload. A result that only
// depends on the payload, such as its length, has no encodings.
func (i *moduleInstance) evalCall(e *env, x *hclsyntax.FunctionCallExpr) *Value {
	name := trimCorePrefix(x.Name)
	if name == "templatefile" && len(x.Args) == 2 {
		return i.evalTemplateFile(e, x)
	}

	args := make([]*Value, len(x.Args))
	for n, a := range x.Args {
		args[n] = i.eval(e, a)
	}
	if x.ExpandFinal && len(args) > 0 {
		last := args[len(args)-1]
		args[len(args)-1] = last.element().withTaint(last.taint)
	}

	if !module.KnownFunction(x.Name) {
		return valueWithTaint(totalTaintOf(args).atMost(Maybe))
	}
	if len(args) == 0 && functionClasses[name] != impureFunction {
		return untainted
	}

	out := i.applyFunction(e, name, functionClasses[name], x, args)
	// Unless the function says otherwise, a result list is filtered like its arguments.
	if len(out.listings) == 0 {
		out = out.withListings(listingsOf(args))
	}
	if name == "compact" {
		if f := i.compactFilter(e, x.Args[0]); f != nil {
			out = out.withListings(addFilter(out.listings, f))
		}
	}
	return out
}

func listingsOf(args []*Value) []listing {
	var out []listing
	for _, a := range args {
		out = append(out, a.listings...)
	}
	return out
}

func totalTaintOf(args []*Value) Taint {
	var t Taint
	for _, a := range args {
		t = join(t, a.totalTaint())
	}
	return t
}

// applyFunction passes the taints of the arguments to the result, as the function's class prescribes.
func (i *moduleInstance) applyFunction(e *env, name string, c functionClass, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	switch c {
	case returnsArgument:
		return args[0]
	case choosesArgument:
		return union(i.reachableArguments(e, x, args)...)
	case rearrangesList:
		return args[0].asUnorderedList().withTaint(withoutPayloadEncodings(totalTaintOf(args[1:])))
	case joinsLists:
		return i.joinLists(x, args)
	case testsArguments:
		return valueWithTaint(i.lowerToMaybeUnlessImpure(withoutPayloadEncodings(totalTaintOf(args))))
	case readsFile:
		return valueWithTaint(withoutPayloadEncodings(totalTaintOf(args)))
	case computesDigest:
		return i.evalDigest(totalTaintOf(args))
	case editsText:
		return i.evalTextEdit(e, name, x, args)
	case impureFunction:
		v := *valueWithTaint(join(i.impureTaint(x), totalTaintOf(args)))
		v.isDigest = name == "uuid" || name == "bcrypt"
		return &v
	case specialCase:
		return i.evalSpecialFunction(e, name, x, args)
	}
	return valueWithTaint(totalTaintOf(args))
}

// reachableArguments returns the arguments that try or coalesce may return: none after one that
// certainly has a value. If the first argument holds the bootstrap payload, the encodings of the
// fallbacks are ignored, as they apply only to a payload that the first cannot handle.
func (i *moduleInstance) reachableArguments(e *env, x *hclsyntax.FunctionCallExpr, args []*Value) []*Value {
	for n := range args {
		if n > 0 && args[0].totalTaint().payloadEncodings != 0 {
			args[n] = args[n].mapTaints(withoutPayloadEncodings)
		}
	}
	if allUntainted := !slices.ContainsFunc(args, func(a *Value) bool { return a != untainted }); allUntainted {
		return args[:1]
	}
	for n, a := range x.Args[:len(x.Args)-1] {
		if v := e.evaluate(i.fixedInputsScope, a); v.IsWhollyKnown() && !v.IsNull() && !v.RawEquals(cty.StringVal("")) {
			return args[:n+1]
		}
	}
	return args
}

// evalSpecialFunction handles the functions that need a rule of their own. In a Value, taint covers the
// keys and length of a collection, and anyElement its elements.
func (i *moduleInstance) evalSpecialFunction(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	switch name {
	case "ephemeralasnull":
		if i.transitiveSources(x.Args[0]).hasEphemeral(i.run.root.module) {
			return untainted
		}
		return args[0]
	case "toset":
		return i.evalToSet(args[0])
	case "chunklist":
		return &Value{taint: args[0].taint, anyElement: args[0].asUnorderedList(), isList: true}
	case "length":
		return valueWithTaint(i.lowerToMaybeUnlessImpure(withoutPayloadEncodings(args[0].taint)))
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
		return &Value{taint: args[0].taint, anyElement: valueWithTaint(args[0].taint), isList: true}
	case "values":
		return args[0].asUnorderedList()
	case "zipmap":
		if len(args) < 2 {
			// A call such as zipmap(pair...) has the keys and the values in one argument.
			return valueWithTaint(totalTaintOf(args))
		}
		return &Value{taint: join(args[0].totalTaint(), args[1].taint), anyElement: args[1].element()}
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

// evalRange handles range. When n changes, range(n) gains or loses elements, but the others stay the
// same. That is not assumed if there is a step or the start varies.
func evalRange(args []*Value) *Value {
	t := withoutPayloadEncodings(totalTaintOf(args))
	hasStep := len(args) > 2
	startVaries := len(args) == 2 && !args[0].totalTaint().None()
	if hasStep || startVaries {
		return valueWithTaint(t)
	}
	return &Value{taint: t, anyElement: untainted, isList: true, elementsSurviveResize: true}
}

// evalElement handles one(list) and element(list, index), which may return any element.
func evalElement(args []*Value) *Value {
	out := args[0].element()
	if !args[0].isCollection() {
		out = args[0]
	}
	for _, a := range args[1:] {
		out = out.withTaint(withoutPayloadEncodings(a.totalTaint()))
	}
	return out
}
