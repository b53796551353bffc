package machinepool

import (
	"bytes"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// normalizedDeclaration is the text of a declaration without comments and layout, for comparison.
type normalizedDeclaration struct {
	at   hcl.Range
	text string
}

func normalizedDeclarations(m *module.Module) map[string]normalizedDeclaration {
	d := &normalizer{sources: map[string][]byte{}, out: map[string]normalizedDeclaration{}}
	for _, f := range m.Files {
		d.sources[f.Name] = f.Source
	}
	for _, v := range m.Variables {
		d.addBlock("var."+v.Name, v.Block)
	}
	for _, o := range m.Outputs {
		d.addBlock("output."+o.Name, o.Block)
	}
	for _, l := range m.Locals {
		d.out["local."+l.Name] = normalizedDeclaration{l.NameRange, d.expression(l.Expr)}
	}
	for _, list := range [][]*module.Resource{m.Resources, m.Data, m.Ephemerals} {
		for _, r := range list {
			d.addBlock(r.Address(), r.Block)
		}
	}
	for _, c := range m.Calls {
		d.addBlock("module."+c.Name, c.Block)
	}
	for _, p := range m.Providers {
		d.addBlock("provider."+p.Address(), p.Block)
	}
	d.addTerraformBlocks(m.Settings.Blocks)
	return d.out
}

type normalizer struct {
	sources map[string][]byte
	out     map[string]normalizedDeclaration
}

func (d *normalizer) addBlock(address string, b *hclsyntax.Block) {
	d.out[address] = normalizedDeclaration{b.DefRange(), d.body(b.Body)}
}

// addTerraformBlocks adds each argument separately, because they may be spread over several blocks.
func (d *normalizer) addTerraformBlocks(blocks []*hclsyntax.Block) {
	for _, b := range blocks {
		for _, a := range module.SortedAttributes(b.Body) {
			d.out["terraform."+a.Name] = normalizedDeclaration{a.NameRange, d.expression(a.Expr)}
		}
		for _, n := range b.Body.Blocks {
			if n.Type != "required_providers" {
				d.addBlock("terraform."+n.Type, n)
				continue
			}
			for _, a := range module.SortedAttributes(n.Body) {
				d.out["required_providers."+a.Name] = normalizedDeclaration{a.NameRange, d.expression(a.Expr)}
			}
		}
	}
}

func (d *normalizer) body(b *hclsyntax.Body) string {
	var out strings.Builder
	names := make(map[string]string, len(b.Attributes))
	for name, a := range b.Attributes {
		names[name] = d.expression(a.Expr)
	}
	for _, name := range sortedKeys(names) {
		out.WriteString(name + "=" + names[name] + "\n")
	}
	for _, n := range b.Blocks {
		out.WriteString(n.Type + strings.Join(n.Labels, ".") + "{" + d.body(n.Body) + "}\n")
	}
	return out.String()
}

// expression returns the tokens of an expression's text.
func (d *normalizer) expression(expr hclsyntax.Expression) string {
	r := expr.Range()
	src := d.sources[r.Filename]
	if r.End.Byte > len(src) || r.Start.Byte > r.End.Byte {
		return ""
	}
	tokens, _ := hclsyntax.LexExpression(r.SliceBytes(src), r.Filename, r.Start)
	var out bytes.Buffer
	for _, t := range tokens {
		if t.Type != hclsyntax.TokenComment && t.Type != hclsyntax.TokenNewline && t.Type != hclsyntax.TokenEOF {
			out.Write(t.Bytes)
			out.WriteByte(' ')
		}
	}
	return out.String()
}
