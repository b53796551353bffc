package trial

import (
	"encoding/base64"
	"encoding/json"
	"path"
	"strings"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// textFunction evaluates the Terraform functions of one argument that build user data. If handled is false,
// the ordinary implementation applies.
//
// For Terraform, a text with one unknown part is wholly unknown. Rules need the rest of the user data, so
// here the text stays a string, with special characters in it:
//
//	UnknownMark   stands for an unknown part, such as the ID of a resource
//	inexactMark   says that Terraform would not produce exactly these bytes
//	GzipMark      says that Terraform would have compressed the text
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
	case name == "base64decode" && strings.HasPrefix(text, inexactMark): // undoes encodeBase64
		return cty.StringVal(DecodeText(text) + inexactMark), true
	case name == "length" && isLongerThanAName(text):
		return boundedLength(text), true
	}
	return cty.NilVal, false
}

// boundedLength returns the length of partly known user data: unknown, but with an upper bound. That
// decides the conditions with which modules check the length against their cloud's limit.
func boundedLength(text string) cty.Value {
	const roomForUnknownParts = 4096
	maxLength := cty.NumberIntVal(int64(len(text) + roomForUnknownParts))
	return cty.UnknownVal(cty.Number).Refine().NotNull().NumberRangeInclusive(cty.Zero, maxLength).NewValue()
}

// isLongerThanAName tells user data from names and IDs, by whether it would fill several lines.
func isLongerThanAName(text string) bool {
	const bytesPerLine = 100
	lineBreaks := strings.Count(text, "\n") + len(text)/bytesPerLine
	return lineBreaks > 2
}

// DecodeText returns evaluated user data as a machine would read it. It undoes encodeBase64 and
// encodeGzip, and drops inexactMark. UnknownMark stays in place of each unknown part.
func DecodeText(text string) string {
	decoded, err := base64.StdEncoding.DecodeString(strings.TrimLeft(text, GzipMark+inexactMark))
	if err == nil && utf8.Valid(decoded) {
		text = string(decoded)
	}
	return strings.ReplaceAll(text, inexactMark, "")
}

// encodeBase64 simulates base64encode. Encoding hides the marks of unknown parts, so inexactMark keeps
// such a result from passing for the exact text that Terraform would produce.
func encodeBase64(text string) string {
	encoded := base64.StdEncoding.EncodeToString([]byte(text))
	if isPartlyKnown(text) {
		return inexactMark + encoded
	}
	return encoded
}

// encodeGzip simulates base64gzip. It does not compress, and only notes with GzipMark that Terraform would.
func encodeGzip(text string) string {
	return GzipMark + base64.StdEncoding.EncodeToString([]byte(text))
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

// serializeWithMarks simulates yamlencode or jsonencode. The result has the right keys, but is marked
// as inexact, because Terraform formats it differently.
func serializeWithMarks(v cty.Value, marshal func(any) ([]byte, error)) cty.Value {
	v = exportsToUnknown(v) // the outputs of the cluster's module are only simulated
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
	case !iterable(v): // unknown, or a collection with unknown keys
		return UnknownMark
	case !hasFields(v): // a list, which must not be nil, or an empty one would be encoded as null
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
