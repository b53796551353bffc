package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// evalCall returns the taints of a function call: which of the module's inputs each part of its result
// depends on. It does not call the function, but combines the taints of the arguments by its class.
func (i *moduleInstance) evalCall(e *env, x *hclsyntax.FunctionCallExpr) *Value {
	name := trimCorePrefix(x.Name)
	if name == "templatefile" && len(x.Args) == 2 {
		return i.evalTemplateFile(e, x)
	}

	args := make([]*Value, len(x.Args))
	for n, a := range x.Args {
		args[n] = i.taintsOf(e, a)
	}
	if x.ExpandFinal && len(args) > 0 {
		last := args[len(args)-1]
		args[len(args)-1] = last.element().withTaint(last.ownTaint)
	}

	if !module.KnownFunction(x.Name) {
		return valueWithTaint(totalTaintOf(args).atMost(Maybe))
	}
	if len(args) == 0 && functionClasses[name] != impureFunction {
		return untainted
	}

	out := i.applyFunction(e, name, functionClasses[name], x, args)
	// listings record the queries and filters behind a list of cloud instances, so that a rule can tell
	// which instances it omits. By default, a result has those of its arguments.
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
		return args[0].asUnorderedList().withTaint(asIndirectDependency(totalTaintOf(args[1:])))
	case joinsLists:
		return i.joinLists(x, args)
	case testsArguments: // A test such as startswith changes only with some changes of its arguments.
		return valueWithTaint(i.lowerToMaybeUnlessImpure(asIndirectDependency(totalTaintOf(args))))
	case readsFile:
		return valueWithTaint(asIndirectDependency(totalTaintOf(args)))
	case computesDigest:
		return i.evalDigest(totalTaintOf(args))
	case editsText:
		return i.evalTextEdit(e, name, x, args)
	case impureFunction:
		v := *valueWithTaint(join(i.impureTaint(x), totalTaintOf(args)))
		v.isDigest = name == "uuid" || name == "bcrypt" // Every part of these changes, unlike in a timestamp.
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
		if n > 0 && args[0].totalTaint().holdsPayload() {
			args[n] = args[n].mapTaints(asIndirectDependency)
		}
	}
	if allUntainted := !slices.ContainsFunc(args, func(a *Value) bool { return a != untainted }); allUntainted {
		return args[:1]
	}
	for n, a := range x.Args[:len(x.Args)-1] {
		if isKnownAndNotEmpty(e.evaluate(i.fixedInputsScope, a)) {
			return args[:n+1]
		}
	}
	return args
}

func isKnownAndNotEmpty(v cty.Value) bool {
	return v.IsWhollyKnown() && !v.IsNull() && !v.RawEquals(cty.StringVal(""))
}
