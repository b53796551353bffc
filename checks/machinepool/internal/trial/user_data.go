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
	case name == "length" && isLongerThanAName(text):
		// Modules check the length of user data against their cloud's limit. An upper bound decides
		// such conditions.
		const roomForUnknownParts = 4096
		maxLength := cty.NumberIntVal(int64(len(text) + roomForUnknownParts))
		return cty.UnknownVal(cty.Number).Refine().NotNull().NumberRangeInclusive(cty.Zero, maxLength).NewValue(), true
	}
	return cty.NilVal, false
}

// isLongerThanAName tells user data from names and IDs. A hundred bytes count as one line break.
func isLongerThanAName(text string) bool { return strings.Count(text, "\n")+len(text)/100 > 2 }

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
	if s.run.currentDeclaration.dependencies.has(readsUserVariables) {
		s.run.recordDependency(readsOpenCondition)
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
