// Package fix makes and applies the mechanical edits of module rules. Edits are
// as small as they can be, so that comments and layout survive.
package fix

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Replace puts text in the place of a range.
func Replace(r hcl.Range, text string) model.Edit {
	return model.Edit{
		File: r.Filename, Line: r.Start.Line, Column: r.Start.Column,
		EndLine: r.End.Line, EndColumn: r.End.Column, NewText: text,
	}
}

// Wrap puts text around a range.
func Wrap(r hcl.Range, before, after string) []model.Edit {
	start, end := r, r
	start.End, end.Start = r.Start, r.End
	return []model.Edit{Replace(start, before), Replace(end, after)}
}

// RemoveArgument removes an argument, and its line if nothing else is on it.
func RemoveArgument(f *module.File, a *hclsyntax.Attribute) []model.Edit {
	return remove(f, a.SrcRange)
}

// RemoveBlock removes a block, and its lines if nothing else is on them.
func RemoveBlock(f *module.File, b *hclsyntax.Block) []model.Edit {
	return remove(f, hcl.RangeBetween(b.TypeRange, b.CloseBraceRange))
}

// remove deletes a range. If no other code shares its lines, it deletes them whole, with a trailing
// comment.
func remove(f *module.File, r hcl.Range) []model.Edit {
	if !editable(f, r) {
		return nil
	}
	before := f.Source[lineStart(f.Source, r.Start.Byte):r.Start.Byte]
	after := f.Source[r.End.Byte:lineEnd(f.Source, r.End.Byte)]
	if !isBlank(before) || !isBlankOrComment(after) {
		return []model.Edit{Replace(r, "")}
	}
	rest := f.Source[min(r.End.Byte+len(after)+1, len(f.Source)):]
	r.Start = hcl.Pos{Line: r.Start.Line, Column: 1}
	if blankLineAbove(f.Source, r.Start.Line) && endsParagraph(rest) {
		r.Start.Line-- // Leave neither two blank lines in a row, nor one before a closing brace.
	}
	if r.End.Byte+len(after) < len(f.Source) { // The line ends with a newline.
		r.End = hcl.Pos{Line: r.End.Line + 1, Column: 1}
	}
	return []model.Edit{Replace(r, "")}
}

// AddArgument adds an argument to a block, after the last argument that precedes any nested block. It
// expands a one-line block, which HCL limits to one argument.
func AddArgument(f *module.File, b *hclsyntax.Block, name, value string) []model.Edit {
	if !editable(f, b.OpenBraceRange) || b.OpenBraceRange.Filename != b.CloseBraceRange.Filename {
		return nil
	}
	indent := indentation(f.Source, b.TypeRange.Start.Byte)
	line := indent + "  " + name + " = " + value + "\n"
	inner := hcl.Range{Filename: f.Name, Start: b.OpenBraceRange.End, End: b.CloseBraceRange.Start}
	if inner.Start.Line == inner.End.Line {
		text := "\n"
		if old := strings.TrimSpace(string(f.Source[inner.Start.Byte:inner.End.Byte])); old != "" {
			text += indent + "  " + old + "\n"
		}
		return []model.Edit{Replace(inner, text+line+indent)}
	}
	at := hcl.Pos{Line: lastArgumentLine(f, b) + 1, Column: 1}
	return []model.Edit{Replace(hcl.Range{Filename: f.Name, Start: at, End: at}, line)}
}

func lastArgumentLine(f *module.File, b *hclsyntax.Block) int {
	line, firstBlockLine := b.OpenBraceRange.End.Line, b.CloseBraceRange.Start.Line
	for _, n := range b.Body.Blocks {
		if n.TypeRange.Filename == f.Name {
			firstBlockLine = min(firstBlockLine, n.TypeRange.Start.Line)
		}
	}
	for _, a := range b.Body.Attributes {
		if a.SrcRange.Filename == f.Name && a.SrcRange.End.Line < firstBlockLine {
			line = max(line, a.SrcRange.End.Line)
		}
	}
	return line
}

// Append adds text at the end of a file, after a blank line.
func Append(f *module.File, text string) []model.Edit {
	if f == nil || f.JSON {
		return nil
	}
	end := position(f.Source, len(f.Source))
	switch {
	case strings.HasSuffix(string(f.Source), "\n"):
		text = "\n" + text
	case len(f.Source) > 0:
		text = "\n\n" + text
	}
	return []model.Edit{Replace(hcl.Range{Filename: f.Name, Start: end, End: end}, text)}
}

// editable reports whether r lies in f, and f has native syntax. JSON files are never edited.
func editable(f *module.File, r hcl.Range) bool {
	return f != nil && !f.JSON && f.Name == r.Filename && r.End.Byte <= len(f.Source)
}
