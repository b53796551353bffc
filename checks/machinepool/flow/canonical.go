package flow

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// canonicalWriter writes the canonical text of an expression, in which references are replaced by their
// definitions. Two expressions with the same value then have the same text, and a string that is
// embedded in another can be found in it.
//
// For example, these are equal if t.tpl has the line Hello ${a}:
//
//	templatefile("t.tpl", { a = var.other })
//	"Hello ${var.other}\n"
//
// The text is only compared and searched. It is never parsed as HCL or shown.
type canonicalWriter struct {
	strings.Builder
	stepsLeft int
	// inProgress holds the references that are being expanded, to stop at cycles.
	inProgress map[string]bool
}

const canonicalStepLimit = 5000

// exprInInstance is an expression in the module instance with this address prefix.
type exprInInstance struct {
	prefix string
	hclsyntax.Expression
}

type canonicalResult struct {
	text     string
	complete bool
}

// canonicalText returns the canonical text of x. complete is false if it was cut off at the step limit.
func (i *moduleInstance) canonicalText(x hclsyntax.Expression) (text string, complete bool) {
	cached, ok := i.run.canonicalCache[exprInInstance{i.addressPrefix, x}]
	if !ok {
		s := &canonicalWriter{stepsLeft: canonicalStepLimit, inProgress: map[string]bool{}}
		s.write(i, x, nil)
		cached = canonicalResult{s.String(), s.stepsLeft > 0}
		i.run.canonicalCache[exprInInstance{i.addressPrefix, x}] = cached
	}
	return cached.text, cached.complete
}

// delimiter encloses the parts of a canonical text that are not literal text.
const delimiter = "\x00"

// write appends an expression. templateVars holds the canonical text of the variables inside a template
// file.
func (s *canonicalWriter) write(i *moduleInstance, x hclsyntax.Expression, templateVars map[string]string) {
	s.stepsLeft--
	if s.stepsLeft <= 0 || x == nil {
		return
	}
	switch x := x.(type) {
	case *hclsyntax.LiteralValueExpr:
		s.writeLiteral(x.Val)
	case *hclsyntax.TemplateExpr:
		s.writeAll(i, x.Parts, templateVars, "")
	case *hclsyntax.TemplateWrapExpr:
		s.write(i, x.Wrapped, templateVars)
	case *hclsyntax.ParenthesesExpr:
		s.write(i, x.Expression, templateVars)
	case *hclsyntax.ScopeTraversalExpr:
		s.writeReference(i, x.Traversal, templateVars)
	case *hclsyntax.FunctionCallExpr:
		s.writeCall(i, x, templateVars)
	case *hclsyntax.TupleConsExpr:
		s.writeAll(i, x.Exprs, templateVars, delimiter+",")
	case *hclsyntax.ObjectConsExpr:
		for _, item := range x.Items {
			s.WriteString(delimiter + module.KeyText(item.KeyExpr) + "=")
			s.write(i, item.ValueExpr, templateVars)
		}
	default:
		s.writeOperands(i, x, templateVars)
	}
}

func (s *canonicalWriter) writeLiteral(v cty.Value) {
	if v.IsNull() {
		s.WriteString(delimiter + "null" + delimiter)
	} else {
		s.WriteString(textOf(v))
	}
}

func (s *canonicalWriter) writeAll(i *moduleInstance, list []hclsyntax.Expression, templateVars map[string]string, separator string) {
	for n, x := range list {
		if n > 0 {
			s.WriteString(separator)
		}
		s.write(i, x, templateVars)
	}
}

// writeOperands writes an operator, conditional or loop as its kind and its operands.
func (s *canonicalWriter) writeOperands(i *moduleInstance, x hclsyntax.Expression, templateVars map[string]string) {
	w := &operandWriter{canonicalWriter: s, instance: i, templateVars: templateVars, parent: x}
	s.WriteString(delimiter + "(")
	_ = hclsyntax.Walk(x, w)
	s.WriteString(")" + delimiter)
}

// operandWriter writes the direct operands of parent. HCL cannot list the children of a node, so it
// walks all descendants and skips the deeper ones.
type operandWriter struct {
	*canonicalWriter
	instance     *moduleInstance
	templateVars map[string]string
	parent       hclsyntax.Node
	depth        int
}

// Enter writes n if it is a direct operand of w.parent.
func (w *operandWriter) Enter(n hclsyntax.Node) hcl.Diagnostics {
	if _, isScope := n.(hclsyntax.ChildScope); isScope {
		return nil
	}
	w.depth++
	// Depth 1 is the parent itself.
	if w.depth == 2 {
		if x, ok := n.(hclsyntax.Expression); ok {
			w.WriteString(delimiter + operatorCode(w.parent))
			w.write(w.instance, x, w.templateVars)
		}
	}
	return nil
}

// Exit implements hclsyntax.Walker.
func (w *operandWriter) Exit(n hclsyntax.Node) hcl.Diagnostics {
	if _, isScope := n.(hclsyntax.ChildScope); !isScope {
		w.depth--
	}
	return nil
}

// operatorCode returns an arbitrary character for each operator, so that a + b differs from a - b.
func operatorCode(x hclsyntax.Node) string {
	var op *hclsyntax.Operation
	switch x := x.(type) {
	case *hclsyntax.BinaryOpExpr:
		op = x.Op
	case *hclsyntax.UnaryOpExpr:
		op = x.Op
	case *hclsyntax.ConditionalExpr:
		return "?"
	}
	for n, known := range []*hclsyntax.Operation{
		hclsyntax.OpLogicalOr, hclsyntax.OpLogicalAnd, hclsyntax.OpLogicalNot, hclsyntax.OpEqual, hclsyntax.OpNotEqual, hclsyntax.OpGreaterThan,
		hclsyntax.OpGreaterThanOrEqual, hclsyntax.OpLessThan, hclsyntax.OpLessThanOrEqual, hclsyntax.OpAdd, hclsyntax.OpSubtract,
		hclsyntax.OpMultiply, hclsyntax.OpDivide, hclsyntax.OpModulo, hclsyntax.OpNegate,
	} {
		if op == known {
			return string(rune('a' + n))
		}
	}
	return "."
}
