package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// The functions in this file compute the taint of a function call: the tracked inputs that its result
// depends on. A taint also records how the value encodes the bootstrap payload (as base64, decoded,
// hashed, and so on), and the dependency path that findings show.

// impureTaint marks the result of a call such as timestamp() as depending on the pseudo-input Impure.
func (i *moduleInstance) impureTaint(x *hclsyntax.FunctionCallExpr) Taint {
	bit := i.run.trackedInputBits[Impure]
	if bit == 0 {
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

// evalTextEdit handles a function that parses or changes text. If that alters the bootstrap payload,
// the call is added to the dependency path. A payload that is only split may still be joined again.
func (i *moduleInstance) evalTextEdit(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	t := totalTaintOf(args)
	before := t.payloadEncodings
	if before != 0 {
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
