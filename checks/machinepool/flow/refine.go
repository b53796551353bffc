package flow

import (
	"encoding/base64"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// refine corrects v, the taint (dependency on the tracked input) that was derived from the syntax of
// expr, by evaluating expr with pairs of sample values of that input. Different results prove a
// dependency, and equal results disprove it. If the results needed the defaults of user variables,
// equality only lowers the taint to Maybe.
func (i *moduleInstance) refine(e *env, expr hclsyntax.Expression, v *Value) *Value {
	if len(i.sampleInputScopes) == 0 || !isWorthRefining(expr) {
		return v
	}
	if i.run.soleTrackedInput.Form != 0 { // The input is the bootstrap payload.
		v = i.refinePayloadForm(e, expr, v)
	}

	bit := i.run.trackedInputBits[i.run.soleTrackedInput.Name]
	bySyntax := v.totalTaint().certainty(bit)
	if bySyntax == No {
		return v
	}
	// Mark is a substring of the sample, such as a label's key. If it is set, only a text that contains
	// it counts.
	if mark := i.run.soleTrackedInput.Mark; mark != "" {
		if _, text := i.evalWithSample(e, expr); text != "" && !hasMark(text, mark) {
			return &Value{queriesAndFilters: v.queriesAndFilters}
		}
	}

	switch bySamples, withoutDefaults := i.compareSamples(e, expr); {
	case bySamples == No && withoutDefaults:
		return &Value{queriesAndFilters: v.queriesAndFilters, isDigest: v.isDigest, isList: v.isList} // untainted
	case bySamples == No && bySyntax == Yes:
		return v.atMost(Maybe)
	case bySamples == Maybe && i.run.soleTrackedInput.Mark != "" && i.mayDropElements(e, expr):
		return v.atMost(Maybe) // The dropped element may be the marked one.
	case bySamples == Yes && bySyntax == Maybe && v.isScalar(): // Raise Maybe to Yes.
		return v.mapTaints(func(t Taint) Taint {
			t.yes |= t.maybe & bit
			t.maybe &^= bit
			return t
		})
	}
	return v
}

func (v *Value) isScalar() bool {
	hasParts := v.fields != nil || v.anyElement != nil
	return !hasParts && len(v.resources) == 0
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
		drops := x.CondExpr != nil || i.eval(e, x.CollExpr).totalTaint().None()
		_ = hclsyntax.VisitAll(x.ValExpr, func(n hclsyntax.Node) hcl.Diagnostics {
			_, chooses := n.(*hclsyntax.ConditionalExpr)
			drops = drops || chooses
			return nil
		})
		return drops
	}
	return false
}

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

// compareSamples returns whether expr differs for any pair of sample values, or Maybe if it cannot be
// evaluated. withoutDefaults is false if that needed the defaults of user variables.
func (i *moduleInstance) compareSamples(e *env, expr hclsyntax.Expression) (result Certainty, withoutDefaults bool) {
	result, withoutDefaults = No, true
	for _, p := range i.sampleInputScopes {
		changed, known := differsBetween(p.fixedInputsScopes, e, expr)
		if !known {
			withoutDefaults = false
			if changed, known = differsBetween(p.userDefaultsScopes, e, expr); !known {
				result = max(result, Maybe)
				continue
			}
		}
		if changed {
			return Yes, withoutDefaults
		}
	}
	return result, withoutDefaults
}

func differsBetween(scopes [2]*module.Scope, e *env, expr hclsyntax.Expression) (changed, known bool) {
	a, b := e.evaluate(scopes[0], expr), e.evaluate(scopes[1], expr)
	if !a.IsWhollyKnown() || !b.IsWhollyKnown() {
		return false, false
	}
	return !a.RawEquals(b), true
}
