package appset

import (
	"fmt"
	"slices"
	"strings"
	"text/template/parse"

	"github.com/bmatcuk/doublestar/v4"
)

// These placeholders replace data from outside the repository, such as the results of a pullRequest
// generator. They are valid in names, paths and YAML.
const (
	opaquePrefix = "opaque0"
	// anyText stands for any text.
	anyText = opaquePrefix + "text"
	// otherCluster stands for the name of a cluster whose Secret is not in the input.
	otherCluster = opaquePrefix + "cluster"
)

// IsOpaque reports whether a text contains a placeholder for data from outside the repository.
func IsOpaque(text string) bool { return strings.Contains(text, opaquePrefix) }

// FixedFolder returns the folder above the first placeholder of a path.
func FixedFolder(name string) string {
	fixed, _, _ := strings.Cut(name, opaquePrefix)
	if i := strings.LastIndex(fixed, "/"); i > 0 {
		return fixed[:i]
	}
	return "."
}

var wildcards = strings.NewReplacer("{", `\{`, "}", `\}`, anyText, "*{,/**/*}", otherCluster, "*")

// MayName reports whether a path or glob with placeholders may name a file or folder. The known
// clusters have Applications of their own, so their paths do not count.
func MayName(pattern, name string, known []Cluster) bool {
	match := func(pattern string) bool { return doublestar.MatchUnvalidated(wildcards.Replace(pattern), name) }
	if !match(pattern) {
		return false
	}
	if !strings.Contains(pattern, otherCluster) || strings.Contains(pattern, anyText) {
		return true
	}
	return !slices.ContainsFunc(known, func(c Cluster) bool {
		return match(strings.ReplaceAll(pattern, otherCluster, c.Name)) || match(strings.ReplaceAll(pattern, otherCluster, normalize(c.Name)))
	})
}

// renderWithPlaceholders renders a Go template whose missing parameters come from outside. Each
// top-level action or block that may depend on one becomes a placeholder.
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
		part := anyText
		switch literal, isText := node.(*parse.TextNode); {
		case isText:
			part = string(literal.Text)
		case isKnown(node, params):
			var err error
			if part, err = r.execute(node.String(), params, "missingkey=error"); err != nil {
				return "", err
			}
		case printedParameter(node, params) != "":
			part = printedParameter(node, params)
		}
		out.WriteString(part)
	}
	return out.String(), r.charge(out.Len())
}

// printedParameter returns the text of the parameter that an action prints unchanged.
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
