package appset

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"text/template/parse"
)

// renderWithPlaceholders renders a Go template whose missing parameters come from outside the repository,
// for example from pull requests. Each top-level action or block that may depend on one becomes the
// placeholder anyText. If only a is known, and is "x":
//
//	{{.a | upper}}             X
//	{{.other | default "x"}}   anyText, because the real data may have "other"
func (r *renderer) renderWithPlaceholders(text string, params object) (string, error) {
	tree := parse.New("value")
	tree.Mode = parse.SkipFuncCheck
	if _, err := tree.Parse(text, "", "", map[string]*parse.Tree{}); err != nil {
		return "", err
	}
	if tree.Root == nil {
		return anyText, nil
	}
	var out strings.Builder
	for _, node := range tree.Root.Nodes {
		part, err := r.renderNode(node, params)
		if err != nil {
			return "", err
		}
		out.WriteString(part)
	}
	return out.String(), r.charge(out.Len())
}

func (r *renderer) renderNode(node parse.Node, params object) (string, error) {
	if literal, isText := node.(*parse.TextNode); isText {
		return string(literal.Text), nil
	}
	if isKnown(node, params) {
		return r.execute(node.String(), params, "missingkey=error")
	}
	// A parameter that contains a placeholder may still have a known part, which is worth keeping.
	return cmp.Or(printedParameter(node, params), anyText), nil
}

// printedParameter returns the value of a plain action such as {{.name}}, and "" for any other node.
func printedParameter(node parse.Node, params object) string {
	action, ok := node.(*parse.ActionNode)
	if !ok || len(action.Pipe.Decl) > 0 || len(action.Pipe.Cmds) != 1 || len(action.Pipe.Cmds[0].Args) != 1 {
		return ""
	}
	field, ok := action.Pipe.Cmds[0].Args[0].(*parse.FieldNode)
	if !ok {
		return ""
	}
	text, _ := parameter(params, field.Ident).(string)
	return text
}

// isKnown reports whether a node reads nothing but parameters that are known in full.
func isKnown(node parse.Node, params object) bool {
	var parts []parse.Node
	switch n := node.(type) {
	case *parse.TextNode, *parse.StringNode, *parse.NumberNode, *parse.BoolNode, *parse.IdentifierNode:
		return true
	case *parse.FieldNode:
		switch value := parameter(params, n.Ident); value.(type) {
		case nil, object, map[string]string: // outside data may add keys to a map
			return false
		default:
			return !IsOpaque(fmt.Sprint(value))
		}
	case *parse.ActionNode:
		parts = []parse.Node{n.Pipe}
	case *parse.PipeNode:
		if len(n.Decl) > 0 {
			return false
		}
		for _, command := range n.Cmds {
			parts = append(parts, command.Args...)
		}
	case *parse.IfNode:
		parts = append([]parse.Node{n.Pipe}, n.List.Nodes...)
		if n.ElseList != nil {
			parts = append(parts, n.ElseList.Nodes...)
		}
	default:
		return false
	}
	return !slices.ContainsFunc(parts, func(part parse.Node) bool { return !isKnown(part, params) })
}

// parameter follows a path of keys. It is nil if there is no such parameter.
func parameter(params object, keys []string) any {
	var value any = params
	for _, key := range keys {
		switch m := value.(type) {
		case object:
			value = m[key]
		case map[string]string:
			text, found := m[key]
			if !found {
				return nil
			}
			value = text
		default:
			return nil
		}
	}
	return value
}
