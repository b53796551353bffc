package partial

import (
	"strings"
	"text/template/parse"
)

// evalList walks a parse tree as text/template's executor does, except that a value may be unknown. So
// every decision goes through evalIfElse, which runs both sides if it cannot tell which applies.
func (e *Evaluator) evalList(dot any, list *parse.ListNode) error {
	return e.evalNodes(dot, list.Nodes)
}

func (e *Evaluator) evalNodes(dot any, nodes []parse.Node) error {
	for i, node := range nodes {
		// After a `break` or `continue` that may have run, the remaining nodes run only if it has not.
		if e.loop != nil {
			if skipped := e.truthOf(e.loop.skipsRest.value); !skipped.isConstant(false) {
				_, err := e.evalIfElse(skipped, nil, func() (any, error) {
					e.assign(e.loop.skipsRest, false)
					return nil, e.evalNodes(dot, nodes[i:])
				})
				return err
			}
		}
		e.node = node
		if err := e.evalNode(dot, node); err != nil {
			return err
		}
	}
	return nil
}

func (e *Evaluator) evalNode(dot any, node parse.Node) error {
	switch n := node.(type) {
	case *parse.TextNode:
		e.emitLiteral(string(n.Text))
	case *parse.ActionNode:
		v, err := e.evalPipeline(dot, n.Pipe)
		if err == nil && len(n.Pipe.Decl) == 0 {
			e.emit(v)
		}
		return err
	case *parse.IfNode:
		return e.evalIfOrWith(dot, &n.BranchNode)
	case *parse.WithNode:
		return e.evalIfOrWith(dot, &n.BranchNode)
	case *parse.RangeNode:
		return e.evalRange(dot, n)
	case *parse.TemplateNode:
		argument, err := e.evalPipeline(dot, n.Pipe)
		if err != nil {
			return err
		}
		text, err := e.include(n.Name, argument)
		if err == nil {
			e.emit(text)
		}
		return err
	case *parse.BreakNode:
		e.assign(e.loop.stopped, true)
		e.assign(e.loop.skipsRest, true)
	case *parse.ContinueNode:
		e.assign(e.loop.skipsRest, true)
	}
	return nil
}

func (e *Evaluator) evalIfOrWith(dot any, n *parse.BranchNode) error {
	defer e.popVariables(len(e.variables))
	v, err := e.evalPipeline(dot, n.Pipe)
	if err != nil {
		return err
	}
	inner := dot
	if n.NodeType == parse.NodeWith {
		inner = v
	}
	_, err = e.evalIfElse(e.branchCondition(v), e.bodyFunc(inner, n.List), e.bodyFunc(dot, n.ElseList))
	return err
}

// branchCondition is truthOf for an `if` or `with`. It records a dependency on an encrypted value.
func (e *Evaluator) branchCondition(v any) condition {
	c := e.truthOf(v)
	if !c.isKnown() && c.causes.Has(Encrypted) {
		marked := *c.predicate
		marked.causes.Sources |= EncryptedBranch
		c.predicate = &marked
	}
	return c
}

// bodyFunc returns the body of a block as an argument for evalIfElse, or nil if there is none.
func (e *Evaluator) bodyFunc(dot any, list *parse.ListNode) func() (any, error) {
	if list == nil {
		return nil
	}
	return func() (any, error) {
		defer e.popVariables(len(e.variables))
		return nil, e.evalList(dot, list)
	}
}

func (e *Evaluator) declare(name string, value any) {
	e.variables = append(e.variables, &variable{name, value, e.nextTimestamp()})
}

func (e *Evaluator) popVariables(count int) { e.variables = e.variables[:count] }

func (e *Evaluator) findVariable(name string) (*variable, error) {
	for i := len(e.variables) - 1; i >= 0; i-- {
		if e.variables[i].name == name {
			return e.variables[i], nil
		}
	}
	return nil, e.errorf("undefined variable: %s", name)
}

func (e *Evaluator) evalPipeline(dot any, pipe *parse.PipeNode) (value any, err error) {
	if pipe == nil {
		return nil, nil
	}
	piped := make([]any, 0, 1)
	for _, command := range pipe.Cmds {
		if value, err = e.evalCommand(dot, command.Args[0], command.Args[1:], piped); err != nil {
			return nil, err
		}
		piped = append(piped[:0], value)
	}
	for _, declared := range pipe.Decl {
		if !pipe.IsAssign {
			e.declare(declared.Ident[0], value)
			continue
		}
		v, err := e.findVariable(declared.Ident[0])
		if err != nil {
			return nil, err
		}
		e.assign(v, value)
	}
	return value, nil
}

// evalCommand evaluates a word with its operands, and with the value that is piped into it.
func (e *Evaluator) evalCommand(dot any, word parse.Node, operands []parse.Node, piped []any) (any, error) {
	if n, ok := word.(*parse.IdentifierNode); ok && (n.Ident == "and" || n.Ident == "or") {
		return e.shortCircuit(dot, n.Ident == "or", operands, piped)
	}
	args := make([]any, 0, len(operands)+len(piped))
	for _, operand := range operands {
		v, err := e.evalCommand(dot, operand, nil, nil)
		if err != nil {
			return nil, err
		}
		args = append(args, v)
	}
	args = append(args, piped...)
	switch n := word.(type) {
	case *parse.IdentifierNode:
		if setsEmptyDict(n.Ident, operands) {
			// Branches that each run `set $ "cache" dict` share one map; see lazy.go.
			target, key, newMap := args[0], args[1], args[2]
			args[2] = e.emptyMapFor(target, key, newMap)
		}
		return e.evalFunction(n.Ident, args)
	case *parse.FieldNode:
		return e.evalFieldChain(dot, n.Ident, args)
	case *parse.VariableNode:
		v, err := e.findVariable(n.Ident[0])
		if err != nil {
			return nil, err
		}
		return e.evalFieldChain(v.value, n.Ident[1:], args)
	case *parse.ChainNode:
		receiver, err := e.evalCommand(dot, n.Node, nil, nil)
		if err != nil {
			return nil, err
		}
		return e.evalFieldChain(receiver, n.Field, args)
	case *parse.PipeNode:
		return e.evalPipeline(dot, n)
	case *parse.DotNode:
		return dot, nil
	case *parse.BoolNode:
		return n.True, nil
	case *parse.StringNode:
		return n.Text, nil
	case *parse.NumberNode:
		return numberValue(n), nil
	}
	return nil, nil
}

// numberValue gives a constant the type that text/template gives it.
func numberValue(n *parse.NumberNode) any {
	hex := strings.HasPrefix(strings.ToLower(n.Text), "0x")
	looksLikeFloat := !hex && n.Text[0] != '\'' && strings.ContainsAny(n.Text, ".eEpP")
	if looksLikeFloat || !n.IsInt {
		return n.Float64
	}
	return int(n.Int64)
}

// shortCircuit evaluates `or`, which ends at a true operand, or `and`, which ends at a false one.
func (e *Evaluator) shortCircuit(dot any, isOr bool, operands []parse.Node, piped []any) (any, error) {
	if len(operands) == 0 {
		if len(piped) == 0 {
			return nil, e.errorf("wrong number of args for and or or")
		}
		return piped[0], nil
	}
	first, err := e.evalCommand(dot, operands[0], nil, nil)
	if err != nil || len(operands)+len(piped) == 1 {
		return first, err
	}
	ends := e.truthOf(first)
	if !isOr {
		ends = ends.not()
	}
	return e.evalIfElse(ends,
		func() (any, error) { return first, nil },
		func() (any, error) { return e.shortCircuit(dot, isOr, operands[1:], piped) },
	)
}
