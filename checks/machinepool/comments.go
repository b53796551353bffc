package machinepool

import (
	"bytes"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
)

// ignoreMark begins a comment that suppresses findings: "rollout-pin:ignore ID REASON".
const ignoreMark = "rollout-pin:ignore"

// Comments returns the suppression comments of a module and of the local modules that it calls. A
// comment applies to its own line if that has code, or else to the next such line, and to the whole
// argument or block that begins there.
func Comments(m *module.Module) []suppress.Comment {
	var out []suppress.Comment
	m.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			if !f.JSON && bytes.Contains(f.Source, []byte(ignoreMark)) {
				out = append(out, fileComments(f)...)
			}
		}
	})
	return out
}

func fileComments(f *module.File) []suppress.Comment {
	tokens, _ := hclsyntax.LexConfig(f.Source, f.Name, hcl.InitialPos)
	hasCode := map[int]bool{}
	for _, t := range tokens {
		switch t.Type {
		case hclsyntax.TokenComment, hclsyntax.TokenNewline, hclsyntax.TokenEOF:
			continue
		default:
			for line := t.Range.Start.Line; line <= t.Range.End.Line; line++ {
				hasCode[line] = true
			}
		}
	}
	last := strings.Count(string(f.Source), "\n") + 1
	var out []suppress.Comment
	for _, t := range tokens {
		c, ok := parseIgnoreComment(string(t.Bytes))
		if t.Type != hclsyntax.TokenComment || !ok {
			continue
		}
		c.Position = module.Position(t.Range)
		c.From = t.Range.Start.Line
		for !hasCode[c.From] && c.From < last {
			c.From++
		}
		c.To = constructEnd(f.Blocks, f.Name, c.From)
		out = append(out, c)
	}
	return out
}

func parseIgnoreComment(text string) (c suppress.Comment, ok bool) {
	text = strings.TrimSpace(text)
	if inner, block := strings.CutPrefix(text, "/*"); block {
		text = strings.TrimSuffix(inner, "*/")
	} else {
		text = strings.TrimLeft(text, "#/")
	}
	rest, ok := strings.CutPrefix(strings.TrimSpace(text), ignoreMark)
	if !ok || rest != "" && !strings.HasPrefix(rest, " ") && !strings.HasPrefix(rest, "\t") {
		return c, false
	}
	fields := strings.Fields(rest)
	if len(fields) > 0 {
		c.Rule, c.Reason = fields[0], strings.Join(fields[1:], " ")
	}
	return c, true
}

// constructEnd returns the last line of the block or argument that begins on a line.
func constructEnd(blocks []*hclsyntax.Block, file string, line int) int {
	end := line
	for _, b := range blocks {
		if b.TypeRange.Filename != file {
			continue
		}
		if b.TypeRange.Start.Line == line {
			end = max(end, b.CloseBraceRange.End.Line)
		}
		for _, a := range b.Body.Attributes {
			if a.SrcRange.Filename == file && a.SrcRange.Start.Line == line {
				end = max(end, a.SrcRange.End.Line)
			}
		}
		end = max(end, constructEnd(b.Body.Blocks, file, line))
	}
	return end
}
