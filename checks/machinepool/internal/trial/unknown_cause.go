package trial

import (
	"cmp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
)

// UnknownCause is the reference or function call because of which a value is unknown.
type UnknownCause struct {
	// Text is a reference or the name of a function.
	Text string
	At   hcl.Range
}

// CauseOfUnknown finds out why expr is unknown. expr belongs to the resource at address, or to the root
// module if that is empty. The search follows locals and the arguments of module calls, so with
// `locals { config = yamldecode("a: 1") }`, the cause for local.config is "yamldecode()".
func (r *Run) CauseOfUnknown(address string, expr hclsyntax.Expression) UnknownCause {
	s := r.moduleContaining(address)

	// Prefer a wholly unknown cause, and widen the search only if there is none.
	for _, mode := range []searchMode{skipPartlyKnown, followPartlyKnownLocals, acceptPartlyKnown} {
		search := &unknownSearch{mode: mode, seen: map[hclsyntax.Expression]bool{}}
		if found := search.searchExpr(s, expr); found.Text != "" {
			return found
		}
	}
	return UnknownCause{Text: "the expression", At: expr.Range()}
}

// moduleContaining returns the innermost module instance whose prefix, such as "module.pool.", begins address.
func (r *Run) moduleContaining(address string) *scope {
	innermost := r.root
	for _, s := range r.root.withDescendants() { // parents come first
		if strings.HasPrefix(address, s.addressPrefix) {
			innermost = s
		}
	}
	return innermost
}

// searchMode says how a search treats a partly known value, such as a resource. The expression may use
// only the known parts of such a value, so it is a less likely cause.
type searchMode int

const (
	skipPartlyKnown searchMode = iota
	followPartlyKnownLocals
	acceptPartlyKnown
)

type unknownSearch struct {
	mode searchMode
	seen map[hclsyntax.Expression]bool
}

func (u *unknownSearch) searchExpr(s *scope, expr hclsyntax.Expression) UnknownCause {
	if expr == nil || u.seen[expr] {
		return UnknownCause{}
	}
	u.seen[expr] = true

	for _, reference := range expr.Variables() {
		v, _ := traverse(s.resolve(reference, emptyContext())) // a failure is unknown
		v = exportsToUnknown(v)                                // so are the made-up values of var.captf_cluster_outputs
		if !u.shouldFollow(v, reference) {
			continue
		}
		if found := u.searchReference(s, reference); found.Text != "" {
			return found
		}
	}
	return unknownCall(expr)
}

func (u *unknownSearch) shouldFollow(v cty.Value, reference hcl.Traversal) bool {
	switch {
	case !v.IsKnown():
		return true
	case FullyKnown(v):
		return false
	case u.mode == followPartlyKnownLocals:
		return reference.RootName() == "local"
	}
	return u.mode == acceptPartlyKnown
}

func (u *unknownSearch) searchReference(s *scope, reference hcl.Traversal) UnknownCause {
	if l := s.localOf(reference); l != nil {
		return u.searchExpr(s, l.Expr)
	}

	switch reference.RootName() {
	case "each", "count", "self":
		return UnknownCause{}
	case "var":
		name := module.StepName(reference, 1)
		if s.call != nil && s.call.Arguments[name] != nil { // The caller sets the variable.
			return u.searchExpr(s.parent, s.call.Arguments[name].Expr)
		}
	}

	// If it is unknown which instances a resource has, the cause is in its count or for_each.
	if r := shape.Resource(s.module, reference); r != nil {
		if _, known := s.instances(r.Address(), r.Repetition); !known {
			if found := u.searchExpr(s, cmp.Or(r.Count, r.ForEach, r.Enabled)); found.Text != "" {
				return found
			}
		}
	}
	return UnknownCause{Text: s.addressPrefix + module.TraversalText(reference), At: reference.SourceRange()}
}

// unknownCall finds a call of a function that is not implemented here. KnownFunction accepts yamldecode,
// although its result is always unknown.
func unknownCall(expr hclsyntax.Expression) UnknownCause {
	var found UnknownCause
	_ = hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
		call, isCall := node.(*hclsyntax.FunctionCallExpr)
		if isCall && (!module.KnownFunction(call.Name) || call.Name == "yamldecode") {
			found = UnknownCause{Text: call.Name + "()", At: call.NameRange}
		}
		return nil
	})
	return found
}
