package trial

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func isCloudInitConfig(r *module.Resource) bool {
	return r.Type == "cloudinit_config" || r.Type == "template_cloudinit_config"
}

// cloudInitConfig renders a cloudinit_config as a MIME message, with only the headers that the rules
// need.
func (s *scope) cloudInitConfig(r *module.Resource, names *hcl.EvalContext) cty.Value {
	body := r.Block.Body
	boundary := "=" + r.Name
	message := "Content-Type: multipart/mixed; boundary=\"" + boundary + "\"\nMIME-Version: 1.0\n"
	s.run.recordLiteral(cty.StringVal(message), r.Block.TypeRange)

	for _, part := range module.Blocks(body, "part") {
		for _, context := range s.partContexts(part, names) {
			message += s.configPart(blockOfPart(body, part), boundary, context)
		}
	}
	message += "\n--" + boundary + "--\n" + inexactMark // The provider's text has more headers.

	// Both arguments are true by default.
	compresses := s.argumentText(body, "gzip", names) != "false"
	encodes := s.argumentText(body, "base64_encode", names) != "false"
	switch {
	case compresses && encodes:
		message = encodeGzip(message)
	case encodes:
		message = encodeBase64(message)
	}
	return cty.StringVal(message)
}

// partContexts returns a context for each part that a block generates. A dynamic block whose for_each is
// unknown counts as one part.
func (s *scope) partContexts(part module.Nested, names *hcl.EvalContext) []*hcl.EvalContext {
	if part.Dynamic != nil {
		if contexts, known := s.dynamicBlockContexts(part.Dynamic, names); known {
			return contexts
		}
	}
	return []*hcl.EvalContext{names}
}

// blockOfPart returns the part's block or, for a dynamic one, a substitute without a type.
func blockOfPart(parent *hclsyntax.Body, part module.Nested) *hclsyntax.Block {
	for _, block := range parent.Blocks {
		if block.Body == part.Body {
			return block
		}
	}
	return &hclsyntax.Block{Body: part.Body, TypeRange: part.Range}
}

// configPart renders one part. Its generated header is recorded like a string literal of the module, so
// that a finding about the header can point at the block.
func (s *scope) configPart(block *hclsyntax.Block, boundary string, names *hcl.EvalContext) string {
	text := "\n--" + boundary + "\nContent-Type: "
	if s.run.recordsLiterals {
		at := block.TypeRange
		at.End = at.Start
		s.run.literals = append(s.run.literals, Literal{Text: text, At: at, Block: block})
	}

	text += s.argumentText(block.Body, "content_type", names)
	if mergeType := s.argumentText(block.Body, "merge_type", names); mergeType != "" {
		text += "\nX-Merge-Type: " + strings.Join(strings.Fields(mergeType), " ")
	}
	return text + "\n\n" + s.argumentText(block.Body, "content", names)
}

// argumentText is empty for an argument that is absent or null.
func (s *scope) argumentText(body *hclsyntax.Body, name string, names *hcl.EvalContext) string {
	a := body.Attributes[name]
	if a == nil {
		return ""
	}
	return KnownText(exportsToUnknown(s.value(a.Expr, names)))
}
