package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// evalTextEdit returns the inputs that a call such as replace or split depends on (its taint). The
// bootstrap data must reach a node intact, so the taint also tracks how a value holds that payload:
//
//	replace(var.bootstrap_data, "one", "1")   edited
//	regexall(".{1,2}", var.bootstrap_data)    only split, so it may still be joined again
//
// A call that alters the payload becomes a step of the path that a finding shows.
func (i *moduleInstance) evalTextEdit(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	t := totalTaintOf(args)
	before := t.payloadEncodings
	if t.holdsPayload() {
		transition := encodingAfterEditing
		if i.splitsRegardlessOfContent(e, name, x) {
			transition = encodingAfterSplitting
		}
		t.payloadEncodings = transition.apply(t.payloadEncodings)
	}
	if t.payloadEncodings != before {
		t = t.withStep(func() Step { return Step{Text: name + "()", Range: x.NameRange, Kind: Parsed} })
	}
	v := *valueWithTaint(t)
	v.isDigest = args[0].isDigest
	return &v
}

// evalSubstr handles substr. Any part of a digest changes with its input, but a part of other text may
// not.
func (i *moduleInstance) evalSubstr(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	v := i.evalTextEdit(e, name, x, args)
	if args[0].isDigest {
		return v
	}
	return v.atMost(Maybe)
}

// impureTaint marks the result of a call such as timestamp() as depending on the pseudo-input Impure.
func (i *moduleInstance) impureTaint(x *hclsyntax.FunctionCallExpr) Taint {
	bit := i.run.trackedInputBits[Impure]
	if bit == 0 { // The input is not tracked.
		return Taint{}
	}
	t := Taint{yes: bit}
	if i.recordsDependencyPaths() {
		t.dependencyPath = &stepChain{Step: Step{Text: x.Name + "()", Range: x.NameRange}}
	}
	return t
}

func (i *moduleInstance) evalDigest(t Taint) *Value {
	t.payloadEncodings = encodingAfterHashing.apply(t.payloadEncodings)
	v := *valueWithTaint(t)
	v.isDigest = true
	return &v
}

func (i *moduleInstance) evalBase64Encode(args []*Value) *Value {
	t := totalTaintOf(args)
	t.payloadEncodings = encodingAfterBase64.apply(t.payloadEncodings)
	return valueWithTaint(t)
}

func (i *moduleInstance) evalBase64Decode(x *hclsyntax.FunctionCallExpr, v *Value) *Value {
	t := v.totalTaint()
	if t.payloadEncodings&AsGiven != 0 { // This call decodes the payload as the controller passes it.
		t = t.withStep(func() Step { return Step{Text: "base64decode()", Range: x.NameRange, Kind: Decoded} })
	}
	t.payloadEncodings = encodingAfterDecoding.apply(t.payloadEncodings)
	return valueWithTaint(t)
}
