package yamlscan

import (
	"bytes"
	"regexp"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// parserProblem is the plain text for an error of the YAML parser, and says how to correct its line
// number.
type parserProblem struct {
	text string
	// reportsParentLine means that the parser's line, such as the start of the enclosing map, may be far
	// above the mistake.
	reportsParentLine bool
	// reportsLineBefore means that the parser names the line above the mistake.
	reportsLineBefore bool
}

// yamlProblems translates the parser's messages. Those are never printed, since some quote the input.
// An unlisted one becomes "not valid YAML".
var yamlProblems = map[string]parserProblem{
	"block sequence entries are not allowed in this context":       {text: "unexpected list item"},
	"control characters are not allowed":                           {text: "a control character", reportsParentLine: true},
	"could not find expected ':'":                                  {text: "a key without a colon"},
	"did not find expected ',' or ']'":                             {text: "missing ',' or ']'", reportsParentLine: true},
	"did not find expected ',' or '}'":                             {text: "missing ',' or '}'", reportsParentLine: true},
	"did not find expected '-' indicator":                          {text: "a list item is expected: check the indentation", reportsParentLine: true},
	"did not find expected alphabetic or numeric character":        {text: "an anchor or alias without a name"},
	"did not find expected comment or line break":                  {text: "text after the indicator of a block scalar"},
	"did not find expected hexdecimal number":                      {text: "an escape without its hexadecimal digits"},
	"did not find expected key":                                    {text: "a key is expected: check the indentation", reportsParentLine: true},
	"did not find expected node content":                           {text: "a value is missing", reportsLineBefore: true},
	"did not find expected whitespace or line break":               {text: "a space is missing"},
	"exceeded max depth of 10000":                                  {text: "nested too deep"},
	"found a tab character that violates indentation":              {text: "indent with spaces, not tabs"},
	"found a tab character where an indentation space is expected": {text: "indent with spaces, not tabs"},
	"found an indentation indicator equal to 0":                    {text: "an indentation indicator of zero"},
	"found character that cannot start any token":                  {text: "a character that cannot begin a value; quote it, or indent with spaces"},
	"found incompatible YAML document":                             {text: "a YAML version that is not known", reportsParentLine: true},
	"found invalid Unicode character escape code":                  {text: "invalid Unicode escape"},
	"found undefined tag handle":                                   {text: "a tag that is not declared", reportsParentLine: true},
	"found unexpected document indicator":                          {text: "the document ends inside a quoted string"},
	"found unexpected end of stream":                               {text: "unterminated quoted string"},
	"found unknown directive name":                                 {text: "an unknown directive"},
	"found unknown escape character":                               {text: "unknown escape in a quoted string"},
	"mapping keys are not allowed in this context":                 {text: "unexpected key"},
	"mapping values are not allowed in this context":               {text: "unexpected colon: check the indentation, or quote the value"},
}

var (
	yamlLine = regexp.MustCompile(`^yaml: (?:line (\d+): )?`)
	// loneVariable matches a placeholder on a line of its own, which must be substituted before
	// parsing.
	loneVariable   = regexp.MustCompile(`(?m)^[ \t]*(\$\{[A-Za-z_][A-Za-z0-9_]*)[^}\n]*\}[ \t]*\r?$`)
	describeOutput = regexp.MustCompile(`(?m)^API Version: +\S+\r?\nKind: `)
	shellPrompt    = regexp.MustCompile(`^\s*(?:\S*[$%>❯] +)?(?:kubectl|oc|k) +\S`)
	anchorName     = regexp.MustCompile(`^unknown anchor '(.*)' referenced$`)
)

// HasLoneVariable reports whether a placeholder stands for whole lines of a text.
func HasLoneVariable(text []byte) bool { return loneVariable.Match(text) }

// yamlError says where the parser failed, and why if that is known.
func yamlError(err error, c chunk, file string) error {
	e := &input.Error{Position: model.Position{File: file}, Problem: "not valid YAML", Err: err}
	reportedLine := yamlLine.FindStringSubmatch(err.Error())[1] // The parser may name no line.
	text := messageWithoutLine(err)
	line := 1
	if n, err := strconv.Atoi(reportedLine); err == nil {
		line = n
	}
	if known, ok := yamlProblems[text]; ok {
		e.Problem += ": " + known.text
		switch {
		case known.reportsParentLine:
			line = lineWhereParserStops(c.data)
		case known.reportsLineBefore && reportedLine != "":
			line++
		}
	}
	if anchor := anchorName.FindStringSubmatch(text); anchor != nil {
		e.Problem += ": an alias without its anchor"
		before, _, _ := bytes.Cut(c.data, []byte("*"+anchor[1]))
		line = bytes.Count(before, []byte{'\n'}) + 1
	}
	e.Problem += likelyCause(c.data)
	last := bytes.Count(bytes.TrimRight(c.data, " \t\r\n"), []byte{'\n'}) + 1
	e.Line, _ = newLineMap(c).position(min(line, last), 1)
	return e
}

// likelyCause returns a hint to append to the error, if the text looks like something other than YAML.
func likelyCause(text []byte) string {
	lone := loneVariable.FindSubmatch(text)
	switch {
	case describeOutput.Match(text):
		return "; this is the output of kubectl describe: save that of kubectl get -o yaml"
	case shellPrompt.Match(text):
		return "; it begins with a shell command: remove that line"
	case lone != nil:
		return "; " + string(lone[1]) + "} expands to whole lines: substitute it first, for example with envsubst"
	case bytes.Contains(text, []byte("{{- ")), bytes.Contains(text, []byte("{{ .")):
		return tree.TemplateHint
	}
	return ""
}

// lineWhereParserStops finds the line of an error by feeding the parser byte by byte. The parser reads
// ahead, so if the text fails in the same way without the last line, the line before is returned.
func lineWhereParserStops(data []byte) int {
	read, problem := tryYAML(data)
	text := bytes.TrimRight(data[:read], " \t\r\n")
	line := bytes.Count(text, []byte{'\n'}) + 1
	if line > 1 {
		_, before := tryYAML(text[:bytes.LastIndexByte(text, '\n')+1])
		if messageWithoutLine(before) == messageWithoutLine(problem) {
			line--
		}
	}
	return line
}

// tryYAML parses a text up to its error, and returns how many bytes were read. A valid text gives io.EOF.
func tryYAML(data []byte) (read int, err error) {
	r := byteReader{bytes.NewReader(data)}
	dec := yaml.NewDecoder(r)
	for err == nil {
		var n yaml.Node
		err = dec.Decode(&n)
	}
	return len(data) - r.Len(), err
}

func messageWithoutLine(err error) string { return yamlLine.ReplaceAllString(err.Error(), "") }

// byteReader gives one byte at a time.
type byteReader struct{ *bytes.Reader }

// Read implements io.Reader.
func (r byteReader) Read(p []byte) (int, error) { return r.Reader.Read(p[:1]) }
