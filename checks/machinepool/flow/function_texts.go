package flow

import (
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// impureTaint returns the taint (the set of tracked causes of a change) that a call such as timestamp()
// introduces.
func (i *moduleInstance) impureTaint(x *hclsyntax.FunctionCallExpr) Taint {
	bit := i.run.sourceBits[Impure]
	if bit == 0 {
		return Taint{}
	}
	t := Taint{yes: bit}
	if i.keepsProofs() {
		t.proof = &proofChain{Step: Step{Text: x.Name + "()", Range: x.NameRange}}
	}
	return t
}

func (i *moduleInstance) evalDigest(t Taint) *Value {
	t.payloadForms = afterHash.apply(t.payloadForms)
	v := *valueWithTaint(t)
	v.isDigest = true
	return &v
}

// evalTextEdit handles a function that parses or changes text. If that alters the bootstrap payload,
// the call is added to the proof.
func (i *moduleInstance) evalTextEdit(e *env, name string, x *hclsyntax.FunctionCallExpr, args []*Value) *Value {
	t := totalTaintOf(args)
	before := t.payloadForms
	if before != 0 {
		transition := afterEdit
		if i.splitsRegardlessOfContent(e, name, x) {
			transition = afterCut
		}
		t.payloadForms = transition.apply(t.payloadForms)
	}
	if t.payloadForms != before {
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

func (i *moduleInstance) evalBase64Encode(name string, args []*Value) *Value {
	t := totalTaintOf(args)
	t.payloadForms = afterEncode.apply(t.payloadForms)
	return valueWithTaint(t)
}

func (i *moduleInstance) evalBase64Decode(x *hclsyntax.FunctionCallExpr, v *Value) *Value {
	t := v.totalTaint()
	if t.payloadForms&AsGiven != 0 {
		t = t.withStep(func() Step { return Step{Text: "base64decode()", Range: x.NameRange, Kind: Decoded} })
	}
	t.payloadForms = afterDecode.apply(t.payloadForms)
	return valueWithTaint(t)
}
