package flow

import (
	"encoding/base64"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// sampleOutcome is what happens to an expression when the tracked input changes from one sample value to
// another.
type sampleOutcome int8

const (
	// resultStays means that no pair of samples changes the result.
	resultStays sampleOutcome = iota
	// resultStaysByDefault is like resultStays, but users may set variables so that it changes.
	resultStaysByDefault
	// resultUnknown means that the expression cannot be evaluated for some pair.
	resultUnknown
	// resultChanges means that at least one pair changes the result.
	resultChanges
)

// refine corrects v, the taint that the syntax of expr suggests, by evaluating expr with sample values
// of the tracked input. If var.s changes from "H4sI-one+1" to "H4sI-two+1":
//
//	                       by syntax   refined
//	split("+", var.s)[1]   Yes         No
//	substr(var.s, 0, 4)    Maybe       No
//	substr(var.s, 5, 3)    Maybe       Yes
func (i *moduleInstance) refine(e *env, expr hclsyntax.Expression, v *Value) *Value {
	if len(i.sampleInputScopes) == 0 || !isWorthRefining(expr) {
		return v
	}
	input := i.run.soleTrackedInput
	if input.Form != 0 { // It is the bootstrap payload.
		v = i.refinePayloadForm(e, expr, v)
	}
	bit := i.run.trackedInputBits[input.Name]
	bySyntax := v.totalTaint().certainty(bit)
	if bySyntax == No {
		return v
	}

	// Some rules ask whether one substring of the input arrives, such as the key of a label.
	followsSubstring := i.run.tracksSubstring()
	if followsSubstring {
		if _, text := i.evalWithSample(e, expr); text != "" && !hasMark(text, input.Mark) {
			return &Value{listings: v.listings} // untainted
		}
	}

	switch outcome := i.compareSamples(e, expr); {
	case outcome == resultStays:
		return &Value{listings: v.listings, isDigest: v.isDigest, isList: v.isList} // untainted
	case outcome == resultStaysByDefault && bySyntax == Yes:
		return v.atMost(Maybe)
	case outcome == resultUnknown && followsSubstring && i.mayDropElements(e, expr):
		return v.atMost(Maybe) // The dropped element may be the one with the substring.
	case outcome == resultChanges && bySyntax == Maybe && v.isScalar():
		// For a collection, the samples do not tell which of its parts changed.
		return v.raisedToYes(bit)
	}
	return v
}

func (v *Value) raisedToYes(bit inputSet) *Value {
	return v.mapTaints(func(t Taint) Taint {
		t.yes |= t.maybe & bit
		t.maybe = t.maybe.without(bit)
		return t
	})
}

func (v *Value) isScalar() bool {
	hasParts := v.fields != nil || v.anyElement != nil
	return !hasParts && !v.isWholeResource()
}

// hasMark reports whether text contains mark, also after decoding it as base64.
func hasMark(text, mark string) bool {
	if strings.Contains(text, mark) {
		return true
	}
	decoded, err := base64.StdEncoding.DecodeString(text)
	return err == nil && utf8.Valid(decoded) && strings.Contains(string(decoded), mark)
}

func (i *moduleInstance) mayDropElements(e *env, expr hclsyntax.Expression) bool {
	switch x := expr.(type) {
	case *hclsyntax.FunctionCallExpr:
		return slices.Contains([]string{"setsubtract", "setintersection", "matchkeys"}, trimCorePrefix(x.Name))
	case *hclsyntax.ForExpr:
		// A loop over an untainted collection may be an allowlist.
		drops := x.CondExpr != nil || i.taintsOf(e, x.CollExpr).totalTaint().None()
		_ = hclsyntax.VisitAll(x.ValExpr, func(n hclsyntax.Node) hcl.Diagnostics {
			_, chooses := n.(*hclsyntax.ConditionalExpr)
			drops = drops || chooses
			return nil
		})
		return drops
	}
	return false
}

// isWorthRefining reports whether expr computes or selects something, and so may lose a change. A plain
// reference such as var.s, or a constructor, passes on every change.
func isWorthRefining(expr hclsyntax.Expression) bool {
	switch x := expr.(type) {
	case *hclsyntax.FunctionCallExpr, *hclsyntax.ConditionalExpr, *hclsyntax.BinaryOpExpr, *hclsyntax.IndexExpr,
		*hclsyntax.RelativeTraversalExpr, *hclsyntax.TemplateExpr, *hclsyntax.TemplateJoinExpr, *hclsyntax.ForExpr, *hclsyntax.SplatExpr:
		return true
	case *hclsyntax.ScopeTraversalExpr:
		return len(x.Traversal) > 2
	}
	return false
}

// compareSamples evaluates expr with each pair of sample values. It assumes the defaults of user
// variables only where the result is otherwise unknown.
func (i *moduleInstance) compareSamples(e *env, expr hclsyntax.Expression) sampleOutcome {
	var neededDefaults, anyUnknown bool
	for _, pair := range i.sampleInputScopes {
		changed, known := differsBetween(pair.withoutDefaults, e, expr)
		if !known {
			neededDefaults = true
			changed, known = differsBetween(pair.withDefaults, e, expr)
		}
		if changed {
			return resultChanges
		}
		anyUnknown = anyUnknown || !known
	}
	switch {
	case anyUnknown:
		return resultUnknown
	case neededDefaults:
		return resultStaysByDefault
	}
	return resultStays
}

func differsBetween(scopes scopePair, e *env, expr hclsyntax.Expression) (changed, known bool) {
	a, b := e.evaluate(scopes.before, expr), e.evaluate(scopes.after, expr)
	if !a.IsWhollyKnown() || !b.IsWhollyKnown() {
		return false, false
	}
	return !a.RawEquals(b), true
}
