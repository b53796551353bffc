package partial

import (
	"slices"
	"strings"
	"sync"
	"text/template/parse"
)

// File is a parsed template file. It is safe for concurrent use.
type File struct {
	path, source string
	main         *parse.Tree
	defines      map[string]*parse.Tree
	// definesModifier is true if one of the definitions has a function that modifies a map.
	definesModifier func() bool
	// effects has an entry for main and for each definition.
	effects map[*parse.Tree]func() templateEffects
	// callsUnknown is true if the file names a function that classes.go does not list.
	callsUnknown bool
}

// Parse reads a template. The path is for positions.
func Parse(path, source string) (*File, error) {
	const main = "\x00main"
	trees, parser := map[string]*parse.Tree{}, parse.New(main)
	parser.Mode = parse.SkipFuncCheck
	if _, err := parser.Parse(source, "", "", trees); err != nil {
		return nil, err
	}
	f := &File{path: path, source: source, main: trees[main], defines: trees, effects: map[*parse.Tree]func() templateEffects{}}
	for _, tree := range trees {
		f.effects[tree] = sync.OnceValue(func() templateEffects { return effectsOf(tree) })
		f.callsUnknown = f.callsUnknown || callsUnknown(tree.Root)
	}
	delete(trees, main)
	f.definesModifier = sync.OnceValue(func() bool {
		for _, tree := range trees {
			if actionsInText(tree.Root.String())&modifyingActions != 0 {
				return true
			}
		}
		return false
	})
	return f, nil
}

// CallsUnknownFunction reports whether the file names a function that the evaluator does not know,
// even in a branch that is never taken.
func (f *File) CallsUnknownFunction() bool { return f.callsUnknown }

func callsUnknown(node parse.Node) bool {
	switch n := node.(type) {
	case *parse.IdentifierNode:
		return !isClassified(n.Ident)
	case *parse.ListNode:
		return n != nil && slices.ContainsFunc(n.Nodes, callsUnknown)
	case *parse.PipeNode:
		return n != nil && slices.ContainsFunc(n.Cmds, func(c *parse.CommandNode) bool { return slices.ContainsFunc(c.Args, callsUnknown) })
	case *parse.ActionNode:
		return callsUnknown(n.Pipe)
	case *parse.TemplateNode:
		return callsUnknown(n.Pipe)
	case *parse.ChainNode:
		return callsUnknown(n.Node)
	case *parse.IfNode:
		return callsUnknown(&n.BranchNode)
	case *parse.WithNode:
		return callsUnknown(&n.BranchNode)
	case *parse.RangeNode:
		return callsUnknown(&n.BranchNode)
	case *parse.BranchNode:
		return callsUnknown(n.Pipe) || callsUnknown(n.List) || callsUnknown(n.ElseList)
	}
	return false
}

func (f *File) line(n parse.Node) int {
	if n == nil {
		return 0
	}
	return 1 + strings.Count(f.source[:min(int(n.Position()), len(f.source))], "\n")
}
