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

// Unwrap decodes a text that is base64 as a whole, and drops the marks of its spelling. Gaps stay.
func Unwrap(text string) string {
	decoded, err := base64.StdEncoding.DecodeString(strings.TrimLeft(text, Gzipped+inexact))
	if err == nil && utf8.Valid(decoded) {
		text = string(decoded)
	}
	return strings.ReplaceAll(text, inexact, "")
}

func encodeBase64(text string) string {
	encoded := base64.StdEncoding.EncodeToString([]byte(text))
	if partial(text) {
		return inexact + encoded
	}
	return encoded
}

func encodeGzip(text string) string { return Gzipped + base64.StdEncoding.EncodeToString([]byte(text)) }

// textFunction covers what builds user data, where the table's result would be unknown.
func (s *scope) textFunction(name string, arg cty.Value) (v cty.Value, handled bool) {
	switch name {
	case "file", "filebase64":
		return s.fileContent(name, arg)
	case "yamlencode":
		return serialised(arg, yaml.Marshal), true
	case "jsonencode":
		if !Certain(arg) {
			return serialised(arg, json.Marshal), true
		}
	}

	text, isText := Text(arg)
	switch {
	case !isText:
	case name == "base64gzip":
		return cty.StringVal(encodeGzip(text)), true
	case !partial(text):
	case name == "base64encode":
		return cty.StringVal(encodeBase64(text)), true
	case name == "base64decode" && strings.HasPrefix(text, inexact):
		return cty.StringVal(Unwrap(text) + inexact), true
	case name == "length" && strings.Count(text, "\n")+len(text)/100 > 2:
		// That decides the conditions by which modules keep user data below their cloud's limit.
		const roomForGaps = 4096
		most := cty.NumberIntVal(int64(len(text) + roomForGaps))
		return cty.UnknownVal(cty.Number).Refine().NotNull().NumberRangeInclusive(cty.Zero, most).NewValue(), true
	}
	return cty.NilVal, false
}

func (s *scope) fileContent(function string, name cty.Value) (v cty.Value, found bool) {
	file, content, found := s.file(name)
	if !found {
		return cty.NilVal, false
	}

	v = cty.StringVal(string(content))
	end := hcl.Pos{Line: len(content) + 1} // no file has more lines than that
	s.run.trace(v, hcl.Range{Filename: s.module.Tree.DisplayPath(file), Start: hcl.InitialPos, End: end})
	if function == "filebase64" {
		return cty.StringVal(base64.StdEncoding.EncodeToString(content)), true
	}
	return v, true
}

func serialised(v cty.Value, marshal func(any) ([]byte, error)) cty.Value {
	v = withoutExports(v)
	if !v.IsKnown() {
		return cty.DynamicVal
	}
	text, err := marshal(native(v))
	if err != nil {
		return cty.DynamicVal
	}
	return cty.StringVal(inexact + string(text))
}

// native is a value for an encoder, with gaps for what is unknown.
func native(v cty.Value) any {
	switch {
	case v.IsNull():
		return nil
	case v.IsKnown() && v.Type().IsPrimitiveType():
		return Sketch(v)
	case !iterable(v):
		return Gap
	case !hasFields(v):
		return append([]any{}, lists.Map(v.AsValueSlice(), native)...)
	}

	fields := map[string]any{}
	for name, field := range v.AsValueMap() {
		fields[name] = native(field)
	}
	return fields
}

func (s *scope) file(name cty.Value) (file string, content []byte, found bool) {
	file, _ = Text(name)
	file = path.Clean(file)
	content, found = s.module.Tree.Files[file]
	return file, content, found
}

// templateCall is templatefile or templatestring.
func (s *scope) templateCall(function string, call *hclsyntax.FunctionCallExpr, args []cty.Value, names *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	var template hclsyntax.Expression
	if text, isText := Text(args[0]); isText && function == "templatestring" {
		template = s.parse("", []byte(text))
	} else if file, content, found := s.file(args[0]); found {
		template = s.parse(s.module.Tree.DisplayPath(file), content)
	}

	variables, known := templateVariables(args[1])
	if template == nil || !known {
		return cty.DynamicVal, nil
	}
	if s.run.current.reads&ownVariables != 0 {
		s.run.current.reads |= openCondition
	}
	s.noteSettable(variables, call.Args[len(call.Args)-1], names)
	return s.evaluate(template, &hcl.EvalContext{Variables: variables})
}

// templateFile renders the data source of that name.
func (s *scope) templateFile(r *Resource) cty.Value {
	text, isText := Text(r.Value("template"))
	template := s.parse("", []byte(text))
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

// parse returns nil for what is no template. Only a file has a name.
func (s *scope) parse(name string, content []byte) hclsyntax.Expression {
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

// cloudInitConfig writes the message of that data source, with the headers that matter.
func (s *scope) cloudInitConfig(r *module.Resource, names *hcl.EvalContext) cty.Value {
	body := r.Block.Body
	boundary := "=" + r.Name
	message := "Content-Type: multipart/mixed; boundary=\"" + boundary + "\"\nMIME-Version: 1.0\n"
	s.run.trace(cty.StringVal(message), r.Block.TypeRange)

	for _, part := range module.Blocks(body, "part") {
		turns := []*hcl.EvalContext{names}
		if part.Dynamic != nil {
			var known bool
			if turns, known = s.turns(part.Dynamic, names); !known {
				turns = []*hcl.EvalContext{names}
			}
		}
		for _, turn := range turns {
			message += s.configPart(writtenBlock(body, part), boundary, turn)
		}
	}
	message += "\n--" + boundary + "--\n" + inexact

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

// writtenBlock makes up a block without a type if the part has none of its own, as in a dynamic block.
func writtenBlock(parent *hclsyntax.Body, part module.Nested) *hclsyntax.Block {
	for _, block := range parent.Blocks {
		if block.Body == part.Body {
			return block
		}
	}
	return &hclsyntax.Block{Body: part.Body, TypeRange: part.Range}
}

func (s *scope) configPart(block *hclsyntax.Block, boundary string, names *hcl.EvalContext) string {
	text := "\n--" + boundary + "\nContent-Type: "
	if s.run.tracing {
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
	return Sketch(withoutExports(s.value(a.Expr, names)))
}
