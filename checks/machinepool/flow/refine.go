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

// refine replaces what the structure of an expression suggests by what two
// concrete values of the source show: equal results are no change, different
// results are one. With user variables at their defaults equality is no proof,
// because another value may tell the two apart.
func (i *instance) refine(e *env, expr hclsyntax.Expression, v *Value) *Value {
	if len(i.pairs) == 0 || !refinable(expr) {
		return v
	}
	if i.run.single.Form != 0 {
		v = i.assembled(e, expr, v)
	}

	bit := i.run.bits[i.run.single.Name]
	level := v.total().of(bit)
	if level == No {
		return v
	}
	if mark := i.run.single.Mark; mark != "" {
		if _, text := i.tried(e, expr); text != "" && !hasMark(text, mark) {
			return &Value{members: v.members}
		}
	}

	switch compared, strict := i.compare(e, expr); {
	case compared == No && strict:
		return &Value{members: v.members, hashed: v.hashed, list: v.list}
	case compared == No && level == Yes:
		return v.limit(Maybe)
	case compared == Maybe && i.run.single.Mark != "" && i.mayDrop(e, expr):
		return v.limit(Maybe) // the marked part may be what is dropped
	case compared == Yes && level == Maybe && v.isScalar():
		return v.each(func(t Taint) Taint {
			t.yes |= t.maybe & bit
			t.maybe &^= bit
			return t
		})
	}
	return v
}

// isScalar reports a value that has no parts and stands for no resource.
func (v *Value) isScalar() bool {
	hasParts := v.fields != nil || v.elem != nil
	return !hasParts && len(v.nodes) == 0
}

// hasMark looks into base64 too, since user data is often encoded.
func hasMark(text, mark string) bool {
	if strings.Contains(text, mark) {
		return true
	}
	decoded, err := base64.StdEncoding.DecodeString(text)
	return err == nil && utf8.Valid(decoded) && strings.Contains(string(decoded), mark)
}

// mayDrop reports expressions that may leave out elements of a collection.
func (i *instance) mayDrop(e *env, expr hclsyntax.Expression) bool {
	switch x := expr.(type) {
	case *hclsyntax.FunctionCallExpr:
		return slices.Contains([]string{"setsubtract", "setintersection", "matchkeys"}, coreName(x.Name))
	case *hclsyntax.ForExpr:
		drops := x.CondExpr != nil || i.eval(e, x.CollExpr).total().None() // a list of what is allowed
		_ = hclsyntax.VisitAll(x.ValExpr, func(n hclsyntax.Node) hcl.Diagnostics {
			_, chooses := n.(*hclsyntax.ConditionalExpr)
			drops = drops || chooses
			return nil
		})
		return drops
	}
	return false
}

// refinable reports expressions that are worth evaluating.
func refinable(expr hclsyntax.Expression) bool {
	switch x := expr.(type) {
	case *hclsyntax.FunctionCallExpr, *hclsyntax.ConditionalExpr, *hclsyntax.BinaryOpExpr, *hclsyntax.IndexExpr,
		*hclsyntax.RelativeTraversalExpr, *hclsyntax.TemplateExpr, *hclsyntax.TemplateJoinExpr, *hclsyntax.ForExpr, *hclsyntax.SplatExpr:
		return true
	case *hclsyntax.ScopeTraversalExpr:
		return len(x.Traversal) > 2
	}
	return false
}

// compare evaluates with every pair; strict is false when the answer needed the
// defaults of user variables. Maybe means that nothing was found out.
func (i *instance) compare(e *env, expr hclsyntax.Expression) (result Certainty, strict bool) {
	result, strict = No, true
	for _, p := range i.pairs {
		changed, known := differ(p.strict, e, expr)
		if !known {
			strict = false
			if changed, known = differ(p.likely, e, expr); !known {
				result = max(result, Maybe)
				continue
			}
		}
		if changed {
			return Yes, strict
		}
	}
	return result, strict
}

func differ(scopes [2]*module.Scope, e *env, expr hclsyntax.Expression) (changed, known bool) {
	a, b := e.evaluate(scopes[0], expr), e.evaluate(scopes[1], expr)
	if !a.IsWhollyKnown() || !b.IsWhollyKnown() {
		return false, false
	}
	return !a.RawEquals(b), true
}
