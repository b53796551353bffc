// Package patchvars finds the variables that the patches of a ClusterClass read. The answer
// may hold too much, never too little: what cannot be followed reads every variable.
package patchvars

import (
	"strings"
	"text/template/parse"
)

// Read is one use of a variable.
type Read struct {
	// Path is dotted, such as builtin.cluster.name. Everything below it is read. It is empty
	// for all variables at once.
	Path string
	// Copied is true if the value only goes into the output as it is, and decides nothing.
	Copied bool
}

// Within reports whether all that is read lies at or below a path.
func (r Read) Within(path string) bool { return r.Path == path || strings.HasPrefix(r.Path, path+".") }

// Touches reports whether some of what is read lies at or below a path.
func (r Read) Touches(path string) bool {
	return r.Path == "" || r.Within(path) || strings.HasPrefix(path, r.Path+".")
}

// OfVariable is the read of valueFrom.variable, such as "disks[0].size".
func OfVariable(variable string) Read {
	path, _, _ := strings.Cut(variable, "[")
	return Read{Path: path, Copied: true}
}

// OfTemplate lists the reads of a Go template. They count as copied only if the template is
// nothing but text and variables.
func OfTemplate(text string) []Read {
	tree, defined := parse.New("tpl"), map[string]*parse.Tree{}
	tree.Mode = parse.SkipFuncCheck
	_, err := tree.Parse(text, "", "", defined)
	if err != nil || len(defined) > 1 {
		return []Read{{}}
	}
	f := finder{plain: true}
	f.node(tree.Root, atRoot)
	for i := range f.reads {
		f.reads[i].Copied = f.plain
	}
	return f.reads
}

// dot says what "." stands for.
type dot int

const (
	atRoot dot = iota
	// inValue is the body of with or range. The value comes from their pipeline, whose
	// reads cover it. The same holds for a $variable.
	inValue
)

type finder struct {
	reads []Read
	plain bool
}

func (f *finder) read(path []string) { f.reads = append(f.reads, Read{Path: strings.Join(path, ".")}) }

func (f *finder) node(node parse.Node, d dot) {
	switch n := node.(type) {
	case *parse.TextNode, *parse.StringNode, *parse.NumberNode, *parse.BoolNode, *parse.NilNode, *parse.BreakNode, *parse.ContinueNode:
	case *parse.IdentifierNode: // a function sees only its arguments
		f.plain = false
	case *parse.ListNode:
		for _, child := range n.Nodes {
			f.node(child, d)
		}
	case *parse.ActionNode:
		f.node(n.Pipe, d)
	case *parse.PipeNode:
		f.pipeline(n, d)
	case *parse.ChainNode:
		f.node(n.Node, d)
	case *parse.FieldNode:
		if d == atRoot {
			f.read(n.Ident)
		}
	case *parse.DotNode:
		if d == atRoot {
			f.read(nil)
		}
	case *parse.VariableNode:
		if n.Ident[0] == "$" {
			f.read(n.Ident[1:])
		}
	case *parse.IfNode:
		f.branch(&n.BranchNode, d, d)
	case *parse.WithNode:
		f.branch(&n.BranchNode, d, inValue)
	case *parse.RangeNode:
		f.branch(&n.BranchNode, d, inValue)
	default:
		f.plain = false
		f.read(nil)
	}
}

func (f *finder) pipeline(n *parse.PipeNode, d dot) {
	if len(n.Decl) > 0 {
		f.plain = false
	}
	for _, command := range n.Cmds {
		for _, argument := range command.Args {
			f.node(argument, d)
		}
	}
}

func (f *finder) branch(n *parse.BranchNode, outer, inner dot) {
	f.plain = false
	f.node(n.Pipe, outer)
	f.node(n.List, inner)
	if n.ElseList != nil {
		f.node(n.ElseList, outer)
	}
}
