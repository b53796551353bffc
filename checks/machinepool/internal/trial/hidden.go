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

// Unknown is an expression whose value a trial does not have.
type Unknown struct {
	// Text is a reference or the name of a function.
	Text string
	At   hcl.Range
}

// Hiding follows an expression of a module's resource, or of the root module if address is empty, to
// what keeps its value unknown.
func (r *Run) Hiding(address string, expr hclsyntax.Expression) Unknown {
	s := r.root
	for _, other := range r.root.withDescendants() {
		if strings.HasPrefix(address, other.prefix) {
			s = other
		}
	}

	for _, reach := range []reach{onlyUnknown, throughPartial, endsAtPartial} {
		search := &unknownSearch{reach: reach, seen: map[hclsyntax.Expression]bool{}}
		if found := search.in(s, expr); found.Text != "" {
			return found
		}
	}
	return Unknown{Text: "the expression", At: expr.Range()}
}

// reach says what a search does with a value that is known in part, as that of a resource always is.
type reach int

const (
	onlyUnknown reach = iota
	throughPartial
	endsAtPartial
)

type unknownSearch struct {
	reach reach
	seen  map[hclsyntax.Expression]bool
}

func (u *unknownSearch) in(s *scope, expr hclsyntax.Expression) Unknown {
	if expr == nil || u.seen[expr] {
		return Unknown{}
	}
	u.seen[expr] = true

	for _, reference := range expr.Variables() {
		v, _ := traverse(s.resolve(reference, noNames())) // a failure is unknown
		v = withoutExports(v)
		if !u.follows(v, reference) {
			continue
		}
		if found := u.behind(s, reference); found.Text != "" {
			return found
		}
	}
	return unknownCall(expr)
}

func (u *unknownSearch) follows(v cty.Value, reference hcl.Traversal) bool {
	switch {
	case !v.IsKnown():
		return true
	case Certain(v):
		return false
	case u.reach == throughPartial:
		return reference.RootName() == "local"
	}
	return u.reach == endsAtPartial
}

func (u *unknownSearch) behind(s *scope, reference hcl.Traversal) Unknown {
	if l := s.localOf(reference); l != nil {
		return u.in(s, l.Expr)
	}

	switch reference.RootName() {
	case "each", "count", "self":
		return Unknown{}
	case "var":
		if s.call != nil && s.call.Arguments[shape.StepName(reference, 1)] != nil {
			return u.in(s.parent, s.call.Arguments[shape.StepName(reference, 1)].Expr)
		}
	}

	if r := shape.Resource(s.module, reference); r != nil {
		if _, known := s.instances(r.Address(), r.Repetition); !known {
			if found := u.in(s, cmp.Or(r.Count, r.ForEach, r.Enabled)); found.Text != "" {
				return found
			}
		}
	}
	return Unknown{Text: s.prefix + module.TraversalText(reference), At: reference.SourceRange()}
}

// unknownCall finds a function that a trial does not compute.
func unknownCall(expr hclsyntax.Expression) Unknown {
	var found Unknown
	_ = hclsyntax.VisitAll(expr, func(node hclsyntax.Node) hcl.Diagnostics { // the callback returns none
		call, isCall := node.(*hclsyntax.FunctionCallExpr)
		if isCall && (!module.KnownFunction(call.Name) || call.Name == "yamldecode") {
			found = Unknown{Text: call.Name + "()", At: call.NameRange}
		}
		return nil
	})
	return found
}
