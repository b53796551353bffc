package flow

import (
	"slices"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func (i *instance) callFunction(e *env, x *hclsyntax.FunctionCallExpr) *Value {
	name := coreName(x.Name)
	if name == "templatefile" && len(x.Args) == 2 {
		return i.templateFile(e, x)
	}
	args := make([]*Value, len(x.Args))
	for n, a := range x.Args {
		args[n] = i.eval(e, a)
	}
	if x.ExpandFinal && len(args) > 0 {
		last := args[len(args)-1]
		args[len(args)-1] = last.element().under(last.taint)
	}
	if !module.KnownFunction(x.Name) {
		return opaque(totalOf(args).limit(Maybe))
	}
	if len(args) == 0 && classes[name] != impure {
		return clean
	}
	out := i.apply(e, name, classes[name], x, args)
	if len(out.members) == 0 {
		out = out.among(membersOf(args))
	}
	if name == "compact" {
		if f := i.dropped(e, x.Args[0]); f != nil {
			out = out.among(filtered(out.members, f))
		}
	}
	return out
}

func membersOf(args []*Value) []choice {
	var out []choice
	for _, a := range args {
		out = append(out, a.members...)
	}
	return out
}

func totalOf(args []*Value) Taint {
	var t Taint
	for _, a := range args {
		t = join(t, a.total())
	}
	return t
}

func (i *instance) apply(e *env, name string, c class, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	switch c {
	case keeps:
		return args[0]
	case picks:
		return union(i.reached(e, x, args)...)
	case lists:
		return args[0].anyOrder().under(withoutForms(totalOf(args[1:])))
	case joins:
		return i.joinLists(x, args)
	case tests:
		return opaque(i.sometimes(withoutForms(totalOf(args))))
	case reads:
		return opaque(withoutForms(totalOf(args)))
	case hashes:
		return i.digest(totalOf(args))
	case edits:
		return i.edit(e, name, x, args)
	case impure:
		v := *opaque(join(i.impure(x), totalOf(args)))
		v.hashed = name == "uuid" || name == "bcrypt"
		return &v
	case special:
		return i.special(e, name, x, args)
	}
	return opaque(totalOf(args))
}

// reached are the arguments that try and coalesce get to: none behind one that
// certainly has a value. Another form of the payload is only there for a payload that
// the first one cannot have.
func (i *instance) reached(e *env, x *hclsyntax.FunctionCallExpr, args []*Value) []*Value {
	for n := range args {
		if n > 0 && args[0].total().forms != 0 {
			args[n] = args[n].each(withoutForms)
		}
	}
	if !slices.ContainsFunc(args, func(a *Value) bool { return a != clean }) {
		return args[:1]
	}
	for n, a := range x.Args[:len(x.Args)-1] {
		if v := e.evaluate(i.strict, a); v.IsWhollyKnown() && !v.IsNull() && !v.RawEquals(cty.StringVal("")) {
			return args[:n+1]
		}
	}
	return args
}

func (i *instance) special(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	switch name {
	case "ephemeralasnull":
		if i.upstreamOf(x.Args[0]).ephemeral(i.run.top.module) {
			return clean
		}
		return args[0]
	case "toset":
		return i.set(args[0])
	case "chunklist":
		return &Value{taint: args[0].taint, elem: args[0].anyOrder(), list: true}
	case "length":
		return opaque(i.sometimes(withoutForms(args[0].taint)))
	case "substr":
		return i.substring(e, name, x, args)
	case "merge":
		return mergeObjects(args)
	case "flatten":
		return flatten(args[0])
	case "one", "element":
		out := args[0].element()
		if !args[0].collection() {
			out = args[0]
		}
		for _, a := range args[1:] {
			out = out.under(withoutForms(a.total()))
		}
		return out
	case "lookup":
		return i.lookupKey(e, x, args)
	case "keys":
		return &Value{taint: args[0].taint, elem: opaque(args[0].taint), list: true}
	case "values":
		return args[0].anyOrder()
	case "zipmap":
		return &Value{taint: join(args[0].total(), args[1].taint), elem: args[1].element()}
	case "base64encode", "base64gzip", "textencodebase64":
		return i.encode(name, args)
	case "base64decode", "textdecodebase64":
		return i.decode(x, args[0])
	case "range":
		t := withoutForms(totalOf(args))
		hasStep := len(args) > 2
		startMoves := len(args) == 2 && !args[0].total().None()
		if hasStep || startMoves {
			return opaque(t)
		}
		return &Value{taint: t, elem: clean, list: true, steady: true}
	case "setintersection", "setproduct", "setsubtract", "matchkeys":
		return i.combineSets(name, args)
	}
	return i.embed(totalOf(args))
}
