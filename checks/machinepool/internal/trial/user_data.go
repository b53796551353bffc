package trial

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"path"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// DecodeText decodes a text that is entirely base64. Evaluated texts contain marks (reserved
// characters). It removes GzipMark (Terraform would compress the text) and inexactMark (Terraform may
// format it differently), and keeps UnknownMark, which stands for an unknown part.
func DecodeText(text string) string {
	decoded, err := base64.StdEncoding.DecodeString(strings.TrimLeft(text, GzipMark+inexactMark))
	if err == nil && utf8.Valid(decoded) {
		text = string(decoded)
	}
	return strings.ReplaceAll(text, inexactMark, "")
}

func encodeBase64(text string) string {
	encoded := base64.StdEncoding.EncodeToString([]byte(text))
	if isPartlyKnown(text) {
		return inexactMark + encoded
	}
	return encoded
}

func encodeGzip(text string) string {
	return GzipMark + base64.StdEncoding.EncodeToString([]byte(text))
}

// textFunction evaluates the functions that build user data, for which package language would return an
// unknown value.
func (s *scope) textFunction(name string, arg cty.Value) (v cty.Value, handled bool) {
	switch name {
	case "file", "filebase64":
		return s.fileContent(name, arg)
	case "yamlencode":
		return serializeWithMarks(arg, yaml.Marshal), true
	case "jsonencode":
		if !FullyKnown(arg) {
			return serializeWithMarks(arg, json.Marshal), true
		}
	}

	text, isText := AsString(arg)
	if !isText {
		return cty.NilVal, false
	}
	switch {
	case name == "base64gzip":
		return cty.StringVal(encodeGzip(text)), true
	case !isPartlyKnown(text):
		return cty.NilVal, false
	case name == "base64encode":
		return cty.StringVal(encodeBase64(text)), true
	case name == "base64decode" && strings.HasPrefix(text, inexactMark):
		return cty.StringVal(DecodeText(text) + inexactMark), true
	case name == "length" && strings.Count(text, "\n")+len(text)/100 > 2:
		// Modules check the length of user data against their cloud's limit. An upper bound decides
		// such conditions.
		const roomForUnknownParts = 4096
		maxLength := cty.NumberIntVal(int64(len(text) + roomForUnknownParts))
		return cty.UnknownVal(cty.Number).Refine().NotNull().NumberRangeInclusive(cty.Zero, maxLength).NewValue(), true
	}
	return cty.NilVal, false
}

// fileContent evaluates file or filebase64. It records the text as a literal, so that findings can
// point into it.
func (s *scope) fileContent(function string, name cty.Value) (v cty.Value, found bool) {
	file, content, found := s.file(name)
	if !found {
		return cty.NilVal, false
	}

	v = cty.StringVal(string(content))
	end := hcl.Pos{Line: len(content) + 1} // no file has more lines than that
	s.run.recordLiteral(v, hcl.Range{Filename: s.module.Tree.DisplayPath(file), Start: hcl.InitialPos, End: end})
	if function == "filebase64" {
		return cty.StringVal(base64.StdEncoding.EncodeToString(content)), true
	}
	return v, true
}

func serializeWithMarks(v cty.Value, marshal func(any) ([]byte, error)) cty.Value {
	v = withoutExports(v)
	if !v.IsKnown() {
		return cty.DynamicVal
	}
	text, err := marshal(toGoValue(v))
	if err != nil {
		return cty.DynamicVal
	}
	return cty.StringVal(inexactMark + string(text))
}

// toGoValue converts v for a JSON or YAML encoder, with UnknownMark for what is unknown.
func toGoValue(v cty.Value) any {
	switch {
	case v.IsNull():
		return nil
	case v.IsKnown() && v.Type().IsPrimitiveType():
		return KnownText(v)
	case !iterable(v):
		return UnknownMark
	case !hasFields(v):
		return append([]any{}, lists.Map(v.AsValueSlice(), toGoValue)...)
	}

	fields := map[string]any{}
	for name, field := range v.AsValueMap() {
		fields[name] = toGoValue(field)
	}
	return fields
}

func (s *scope) file(name cty.Value) (file string, content []byte, found bool) {
	file, _ = AsString(name)
	file = path.Clean(file)
	content, found = s.module.Tree.Files[file]
	return file, content, found
}

func (s *scope) templateCall(function string, call *hclsyntax.FunctionCallExpr, args []cty.Value, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var template hclsyntax.Expression
	if text, isText := AsString(args[0]); isText && function == "templatestring" {
		template = s.parseTemplate("", []byte(text))
	} else if file, content, found := s.file(args[0]); found {
		template = s.parseTemplate(s.module.Tree.DisplayPath(file), content)
	}

	variables, known := templateVariables(args[1])
	if template == nil || !known {
		return cty.DynamicVal, nil
	}
	// If users can change the variables, the template's conditions are open: later runs try each of
	// their outcomes.
	if s.run.currentDeclaration.dependencies&readsUserVariables != 0 {
		s.run.currentDeclaration.dependencies |= readsOpenCondition
	}
	s.markUserSettable(variables, call.Args[len(call.Args)-1], names)
	return s.evaluate(template, &hcl.EvalContext{Variables: variables})
}

func (s *scope) templateFile(r *Resource) cty.Value {
	text, isText := AsString(r.Value("template"))
	template := s.parseTemplate("", []byte(text))
	if !isText || template == nil {
		return cty.DynamicVal
	}

	variables, _ := templateVariables(r.Value("vars"))
	v, _ := s.evaluate(template, &hcl.EvalContext{Variables: variables}) // a failure is unknown
	return v
}

func templateVariables(v cty.Value) (variables map[string]cty.Value, known bool) {
	if !iterable(v) || !hasFields(v) {
		return nil, false
	}
	variables = map[string]cty.Value{}
	maps.Copy(variables, v.AsValueMap())
	return variables, true
}

// parseTemplate returns nil for an invalid template. name is empty unless it is a file.
func (s *scope) parseTemplate(name string, content []byte) hclsyntax.Expression {
	key := name
	if name == "" {
		key = string(content)
	}
	template, parsed := s.run.evaluator.templates[key]
	if parsed {
		return template
	}

	if !module.TooDeep(content) {
		if expr, diags := hclsyntax.ParseTemplate(content, name, hcl.InitialPos); !diags.HasErrors() {
			template = expr
		}
	}
	s.run.evaluator.templates[key] = template
	return template
}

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
		contexts := []*hcl.EvalContext{names}
		if part.Dynamic != nil {
			var known bool
			if contexts, known = s.dynamicBlockContexts(part.Dynamic, names); !known {
				contexts = []*hcl.EvalContext{names}
			}
		}
		for _, context := range contexts {
			message += s.configPart(blockOfPart(body, part), boundary, context)
		}
	}
	message += "\n--" + boundary + "--\n" + inexactMark

	gzip := s.argumentText(body, "gzip", names)
	encode := s.argumentText(body, "base64_encode", names)
	switch {
	case gzip != "false" && encode != "false":
		message = encodeGzip(message)
	case encode != "false":
		message = encodeBase64(message)
	}
	return cty.StringVal(message)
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
	return KnownText(withoutExports(s.value(a.Expr, names)))
}
