package cloudinit

import (
	"path"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func isConfig(r *module.Resource) bool {
	return r.Type == "cloudinit_config" || r.Type == "template_cloudinit_config"
}

// resource has the attribute that a resource makes of its arguments. It is null for any other type.
func (i *instance) resource(r *module.Resource) value {
	body := r.Block.Body
	var made field
	switch {
	case isConfig(r):
		made = field{name: "rendered", value: i.config(r)}
	case r.Type == "template_file":
		names := i.each(body)
		made = field{name: "rendered", value: i.render(i.argument(body, "template", names), i.argument(body, "vars", names))}
	case r.Type == "terraform_data":
		made = field{name: "output", value: i.argument(body, "input", i.each(body))}
	default:
		return value{}
	}
	return repeated(body, object(field{name: unknownMark, value: unknown(made.value)}, made))
}

// config writes the message of a cloudinit_config, with the headers that matter.
func (i *instance) config(r *module.Resource) value {
	body := r.Block.Body
	outer := i.each(body)
	boundary := "=" + r.Name
	message := []value{literal("Content-Type: multipart/mixed; boundary=\""+boundary+"\"\nMIME-Version: 1.0\n", hcl.Range{})}
	for _, block := range module.Blocks(body, "part") {
		delimiter := literal("\n--"+boundary+"\n", hcl.Range{})
		if block.Dynamic == nil {
			message = append(message, delimiter, i.configPart(writtenBlock(body, block), outer))
			continue
		}
		name := block.Dynamic.Labels[0]
		if a := block.Dynamic.Body.Attributes["iterator"]; a != nil {
			name = hcl.ExprAsKeyword(a.Expr)
		}
		for _, entry := range i.argument(block.Dynamic.Body, "for_each", outer).entries() {
			part := i.configPart(writtenBlock(body, block), outer.with(name, iterator(entry)))
			if hasGap(entry.name) {
				part = part.uncounted()
			}
			message = append(message, delimiter, part)
		}
	}
	out := concatenate(append(message, literal("\n--"+boundary+"--\n", hcl.Range{}))...)
	if i.argument(body, "gzip", outer).String() != "false" {
		out = i.compress(out)
	}
	if i.argument(body, "base64_encode", outer).String() != "false" {
		out = encodeBase64(out)
	}
	return out
}

// writtenBlock makes up a block without a type if the part has none of its own, as in a dynamic block.
func writtenBlock(parent *hclsyntax.Body, part module.Nested) *hclsyntax.Block {
	for _, block := range parent.Blocks {
		if block.Body == part.Body {
			return block
		}
	}
	return &hclsyntax.Block{Body: part.Body, TypeRange: part.Range}
}

func (i *instance) configPart(block *hclsyntax.Block, names bindings) value {
	name := literal("Content-Type: ", block.TypeRange)
	name.text[0].block = block
	out := []value{name}
	if contentType := i.argument(block.Body, "content_type", names); !contentType.isEmpty() {
		out = append(out, contentType)
	}
	if mergeType := i.argument(block.Body, "merge_type", names); !mergeType.isEmpty() {
		out = append(out, literal("\nX-Merge-Type: ", hcl.Range{}), literal(oneLine(mergeType.String()), hcl.Range{}))
	}
	out = append(out, literal("\n\n", hcl.Range{}))
	if content := i.argument(block.Body, "content", names); !content.isEmpty() {
		out = append(out, content)
	}
	return concatenate(out...)
}

// file is the content of a file of the module.
func (i *instance) file(name value) value {
	file := path.Clean(name.String())
	source, ok := i.module.Tree.Files[file]
	if !ok {
		return unknown()
	}
	i.steps += len(source) / bytesPerStep
	end := hcl.Pos{Line: len(source) + 1} // no file has more lines than that
	return literal(string(source), hcl.Range{Filename: i.module.Tree.DisplayPath(file), Start: hcl.InitialPos, End: end})
}

// bytesPerStep is how much text counts as much as one expression.
const bytesPerStep = 200

// render evaluates a text as a template.
func (i *instance) render(template, variables value) value {
	// A call is paid for, so that a template which renders itself comes to an end soon.
	i.steps += 100
	expr := i.parse(template)
	if expr == nil {
		return unknown(variables)
	}
	names := bindings{}
	for _, reference := range expr.Variables() {
		name := reference.RootName()
		if _, bound := names[name]; !bound {
			names[name] = i.scenario.index(variables, quoted(name, hcl.Range{}))
		}
	}
	return i.evaluate(expr, names)
}

// parse returns nil for what is no template.
func (i *instance) parse(template value) hclsyntax.Expression {
	if len(template.text) == 0 || template.isUnknown() {
		return nil
	}
	source := piece{chars: template.String(), at: template.text[0].at}
	expr, parsed := i.templates[source]
	if parsed || module.TooDeep([]byte(source.chars)) {
		return expr
	}
	start := hcl.Pos{Line: source.at.Start.Line, Column: source.at.Start.Column}
	expr, diagnostics := hclsyntax.ParseTemplate([]byte(source.chars), source.at.Filename, start)
	if diagnostics.HasErrors() {
		expr = nil
	}
	i.templates[source] = expr
	return expr
}
