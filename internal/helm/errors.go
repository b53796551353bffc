package helm

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/sandbox"
)

// Error says why a chart cannot be loaded or rendered.
type Error struct {
	File    string
	Line    int
	Message string
	// MissingValues is set when other values may render: after `required`, `fail`,
	// a schema violation or the use of a nil value.
	MissingValues bool
	// Limit is set when the chart exceeds a limit on time, size or nesting.
	Limit bool

	cause error
}

func (e *Error) Error() string {
	switch {
	case e.File == "":
		return e.Message
	case e.Line == 0:
		return e.File + ": " + e.Message
	}
	return fmt.Sprintf("%s:%d: %s", e.File, e.Line, e.Message)
}

// Unwrap returns the file system's error, if there was one.
func (e *Error) Unwrap() error { return e.cause }

func limitError(file, format string, args ...any) *Error {
	return &Error{File: file, Message: fmt.Sprintf(format, args...), Limit: true}
}

func sandboxError(err error) error {
	if e, ok := errors.AsType[*sandbox.Error](err); ok {
		return &Error{File: e.File, Line: e.Line, Message: e.Message, Limit: true}
	}
	return err
}

func fileError(file string, err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return &Error{File: file, Message: e.Err.Error(), cause: err}
	}
	return &Error{File: file, Message: err.Error(), cause: err}
}

// inFile gives a file to an error that has none.
func inFile(file string, err error) error {
	if e, ok := errors.AsType[*Error](err); ok && e.File == "" {
		e.File = file
	}
	return err
}

// Helm flattens its errors to text, so positions have to be read back from it.
var (
	loadFailure   = regexp.MustCompile(`(?s)^cannot load (\S+): (?:.*?yaml: line (\d+): )?(.*)`)
	simpleFailure = regexp.MustCompile(`(?s)^(parse|execution) error at \((.*?):(\d+)(?::\d+)?\): (.*)`)
	stackFrame    = regexp.MustCompile(`(?m)(?:^|template: )([^\s:][^\n:]*):(\d+):\d+:?\s+executing "[^\n]*?" at <((?s).*?)>:\s+`)
	tplText       = regexp.MustCompile(`(cannot parse template|error during tpl function execution)(?: for)? "(?:[^"\\]|\\.)*"`)
	nilValue      = regexp.MustCompile(`nil pointer|untyped nil|nil data|is nil|invalid value; expected|got interface \{\}|on zero Value|invalid type for comparison`)
	quotedYAML    = regexp.MustCompile("(?s)(, key: |: map\\[|: \\[\\]).*| `.*`| '[^']{2,}'")
	quotedText    = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|` + "`[^`]*`")
	word          = regexp.MustCompile(`[\pL\pN]+`)
)

const (
	redacted         = "[redacted]"
	maxMessageLength = 1000
)

func loadError(dir string, err error) *Error {
	m := loadFailure.FindStringSubmatch(err.Error())
	if m == nil {
		return &Error{File: path.Join(dir, "Chart.yaml"), Message: err.Error()}
	}
	line, _ := strconv.Atoi(m[2])
	return &Error{File: path.Join(dir, m[1]), Line: line, Message: yamlProblem(m[3])}
}

// yamlProblem strips the converter's prefixes, and the values that it quotes.
func yamlProblem(message string) string {
	if strings.Contains(message, "into Go value of type map") {
		return "the file must contain a YAML mapping"
	}
	if _, problem, ok := strings.Cut(message, "yaml: "); ok {
		message = problem
	}
	return quotedYAML.ReplaceAllString(message, "")
}

// engineError reduces an error of Helm's engine to its position and cause.
func engineError(err error, templates map[string]*sourceFile, sensitive []string) *Error {
	e := &Error{}
	locate := func(name, line string) bool {
		file, ok := templates[name]
		if ok {
			n, _ := strconv.Atoi(line)
			e.File, e.Line = file.path, file.program.SourceLine(n)
		}
		return ok
	}
	text := tplText.ReplaceAllString(err.Error(), "$1")
	if m := simpleFailure.FindStringSubmatch(text); m != nil {
		locate(m[2], m[3])
		e.Message, e.MissingValues = m[4], m[1] == "execution"
		if e.MissingValues && len(sensitive) > 0 {
			e.Message = keepLiteralWords(redact(e.Message, sensitive), templates)
		}
		e.Message = oneLine(e.Message)
		return e
	}
	cause, expression := text, ""
	for _, m := range stackFrame.FindAllStringSubmatchIndex(text, -1) {
		cause, expression = text[m[1]:], ""
		// Other frames are in the text given to `tpl`, which is a value.
		if locate(text[m[2]:m[3]], text[m[4]:m[5]]) {
			expression = text[m[6]:m[7]]
		}
	}
	e.MissingValues = nilValue.MatchString(cause)
	if len(sensitive) > 0 {
		cause = quotedText.ReplaceAllStringFunc(redact(cause, sensitive), func(s string) string { return keepLiteralWords(s, templates) })
	}
	if expression != "" && !sandbox.HasProbe(expression) {
		cause = expression + ": " + cause
	}
	e.Message = oneLine(cause)
	return e
}

// keepLiteralWords hides every word that no template contains. A chart can cut or
// encode a secret before it puts it in a message, so searching for it is not enough.
func keepLiteralWords(message string, templates map[string]*sourceFile) string {
	literal := map[string]bool{word.FindString(redacted): true}
	for _, file := range templates {
		if file.program != nil {
			for _, w := range word.FindAllString(file.program.Source, -1) {
				literal[w] = true
			}
		}
	}
	return word.ReplaceAllStringFunc(oneLine(message), func(w string) string {
		if literal[w] {
			return w
		}
		return redacted
	})
}

func redact(message string, sensitive []string) string {
	return mask.Replace(message, sensitive, redacted)
}

func oneLine(message string) string {
	if len(message) > maxMessageLength {
		message = strings.ToValidUTF8(message[:maxMessageLength], "") + "..."
	}
	return strings.Join(strings.Fields(message), " ")
}
