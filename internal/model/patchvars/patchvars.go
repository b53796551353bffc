// Package patchvars finds the variables that the patches of a ClusterClass read. It may report too
// many, but never too few: a template that cannot be analyzed counts as reading every variable.
package patchvars

import (
	"strings"
	"text/template/parse"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Read is one use of a variable.
type Read struct {
	// Path is dotted, such as builtin.cluster.name, and includes everything below it. The empty path
	// means all variables.
	Path string
	// Copied is true if the value is only copied into the output, and no condition or function uses it.
	Copied bool
}

// Within reports whether all that is read lies at or below a path.
func (r Read) Within(path string) bool { return r.Path == path || strings.HasPrefix(r.Path, path+".") }

// Touches reports whether some of what is read lies at or below a path.
func (r Read) Touches(path string) bool {
	return r.Path == "" || r.Within(path) || strings.HasPrefix(path, r.Path+".")
}

// OfVariable returns the read that a patch's valueFrom.variable makes, such as "disks[0].size".
func OfVariable(variable string) Read {
	path, _, _ := strings.Cut(variable, "[")
	return Read{Path: path, Copied: true}
}

// OfTemplate lists the reads of a Go template. They count as copied only if the template is
// nothing but text and variables.
func OfTemplate(text string) []Read {
	tree := parse.New("tpl")
	defined := map[string]*parse.Tree{}
	tree.Mode = parse.SkipFuncCheck
	_, err := tree.Parse(text, "", "", defined)
	if err != nil || len(defined) > 1 {
		return []Read{{}} // reads every variable
	}

	f := readCollector{onlyCopies: true}
	f.visit(tree.Root, atRoot)
	for i := range f.reads {
		f.reads[i].Copied = f.onlyCopies
	}
	return f.reads
}

// dot says what "." means at a point of the template.
type dot int

const (
	// atRoot means that "." holds all variables.
	atRoot dot = iota
	// inValue is the body of with or range. There "." comes from their pipeline, whose reads already
	// cover it. The same is true of a $variable.
	inValue
)

type readCollector struct {
	reads      []Read
	onlyCopies bool
}

func (f *readCollector) addRead(path []string) {
	f.reads = append(f.reads, Read{Path: strings.Join(path, ".")})
}

func (f *readCollector) visit(node parse.Node, d dot) {
	switch n := node.(type) {
	case *parse.TextNode, *parse.StringNode, *parse.NumberNode, *parse.BoolNode, *parse.NilNode, *parse.BreakNode, *parse.ContinueNode: // no reads
	case *parse.IdentifierNode:
		// A function sees only its arguments, so it reads nothing itself.
		f.onlyCopies = false
	case *parse.ListNode:
		for _, child := range n.Nodes {
			f.visit(child, d)
		}
	case *parse.ActionNode:
		f.visit(n.Pipe, d)
	case *parse.PipeNode:
		f.visitPipeline(n, d)
	case *parse.ChainNode:
		f.visit(n.Node, d)
	case *parse.FieldNode:
		if d == atRoot {
			f.addRead(n.Ident)
		}
	case *parse.DotNode:
		if d == atRoot {
			f.addRead(nil)
		}
	case *parse.VariableNode:
		if n.Ident[0] == "$" {
			f.addRead(n.Ident[1:])
		}
	case *parse.IfNode:
		f.visitBranch(&n.BranchNode, d, d)
	case *parse.WithNode:
		f.visitBranch(&n.BranchNode, d, inValue)
	case *parse.RangeNode:
		f.visitBranch(&n.BranchNode, d, inValue)
	default:
		f.onlyCopies = false
		f.addRead(nil)
	}
}

func (f *readCollector) visitPipeline(n *parse.PipeNode, d dot) {
	if len(n.Decl) > 0 {
		f.onlyCopies = false
	}
	for _, command := range n.Cmds {
		for _, argument := range command.Args {
			f.visit(argument, d)
		}
	}
}

func (f *readCollector) visitBranch(n *parse.BranchNode, outer, inner dot) {
	f.onlyCopies = false
	f.visit(n.Pipe, outer)
	f.visit(n.List, inner)
	if n.ElseList != nil {
		f.visit(n.ElseList, outer)
	}
}

// OfPatches lists the variables that a list of patches, or any part of one, reads.
func OfPatches(v model.Value) []Read {
	var out []Read
	for key, field := range v.Fields() {
		switch key {
		case "value": // a literal, even if it looks like a template
		case "variable":
			out = append(out, OfVariable(field.Text()))
		case "template":
			out = append(out, OfTemplate(field.Text())...)
		case "enabledIf":
			// A condition never just copies a variable, so Copied stays false.
			for _, r := range OfTemplate(field.Text()) {
				out = append(out, Read{Path: r.Path})
			}
		default:
			out = append(out, OfPatches(field)...)
		}
	}
	for _, item := range v.Items() {
		out = append(out, OfPatches(item)...)
	}
	return out
}
