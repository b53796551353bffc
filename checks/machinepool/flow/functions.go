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
	if x.ExpandFinal && len(args) > 0 { // f(list...) depends on the elements, and on how many there are
		list := args[len(args)-1]
		taintOfLength := list.ownTaint
		args[len(args)-1] = list.element().withTaint(taintOfLength)
	}

	if !module.KnownFunction(x.Name) {
		return valueWithTaint(totalTaintOf(args).atMost(Maybe)) // it may ignore an argument
	}
	if len(args) == 0 && functionClasses[name] != impureFunction {
		return untainted
	}

	out := i.applyFunction(e, name, functionClasses[name], x, args)
	return i.withListingsOfCall(e, name, x, args, out)
}

// withListingsOfCall passes the listings of the arguments on to the result out. A listing records the query
// and the filters behind a list of cloud instances, so that a rule can tell which instances the list omits.
func (i *moduleInstance) withListingsOfCall(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value, out *Value) *Value {
	if len(out.listings) == 0 {
		out = out.withListings(listingsOf(args))
	}
	if name == "compact" { // compact([for ... : cond ? id : ""]) filters by cond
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
// A dependency is indirect if the argument decides the result but is not contained in it, like the path
// that is given to file().
func (i *moduleInstance) applyFunction(e *env, name string, c functionClass, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	switch c {
	case returnsArgument:
		return args[0]
	case choosesArgument:
		return union(i.reachableArguments(e, name, x, args)...)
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
// certainly has a value.
func (i *moduleInstance) reachableArguments(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) []*Value {
	// A taint also records how the bootstrap data (the payload) is encoded. In try(base64decode(data), data),
	// the fallback applies only to data that cannot be decoded, so only the first argument's encoding counts.
	for n := range args {
		if n > 0 && args[0].totalTaint().holdsPayload() {
			args[n] = args[n].mapTaints(asIndirectDependency)
		}
	}
	if !slices.ContainsFunc(args, func(a *Value) bool { return a != untainted }) {
		return args[:1]
	}
	for n, a := range x.Args[:len(x.Args)-1] {
		// A template is never empty, but it can fail, and try then uses the fallback.
		_, isTemplate := stripParentheses(a).(*hclsyntax.TemplateExpr)
		mayFail := name == "try" && isTemplate
		if isKnownAndNotEmpty(e.evaluate(i.fixedInputsScope, a)) || !mayFail && i.isNeverEmpty(a) {
			return args[:n+1]
		}
	}
	return args
}

func isKnownAndNotEmpty(v cty.Value) bool {
	return v.IsWhollyKnown() && !v.IsNull() && !v.RawEquals(cty.StringVal(""))
}
