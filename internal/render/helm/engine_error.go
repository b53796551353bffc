package helm

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Helm's engine flattens its errors to text, in one of two forms.
var (
	// simpleFailure matches "parse error at (TEMPLATE:LINE): PROBLEM". For `required` and `fail`, it
	// begins with "execution error".
	simpleFailure = regexp.MustCompile(`(?s)^(parse|execution) error at \((.*?):(\d+)(?::\d+)?\): (.*)`)
	// stackFrame matches `TEMPLATE:LINE:COLUMN: executing "NAME" at <EXPRESSION>: `. There is one for each
	// nested include, and the cause follows the last.
	stackFrame = regexp.MustCompile(`(?m)(?:^|template: )([^\s:][^\n:]*):(\d+):\d+:?\s+executing "[^\n]*?" at <((?s).*?)>:\s+`)

	tplText     = regexp.MustCompile(`(cannot parse template|error during tpl function execution)(?: for)? "(?:[^"\\]|\\.)*"`)
	tplSyntax   = regexp.MustCompile(`(?s)cannot parse template: .*`)
	nilValue    = regexp.MustCompile(`nil pointer|untyped nil|nil data|is nil|invalid value; expected|got interface \{\}|on zero Value|invalid type for comparison`)
	quotedText  = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|` + "`[^`]*`")
	actionText  = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	wordPattern = regexp.MustCompile(`[\pL\pN]+`)
)

const (
	redacted         = "[redacted]"
	maxMessageLength = 1000
)

// engineError reduces an error of Helm's engine to its position and cause, without the sensitive values.
func engineError(err error, templates map[string]*sourceFile, sensitive []string) *manifest.Error {
	// Helm and the parser quote the text given to `tpl`, which is a value and may be a password.
	text := tplText.ReplaceAllString(err.Error(), "$1")
	text = tplSyntax.ReplaceAllString(text, "cannot parse template: the value has `{{`, but is not a valid template")

	match := simpleFailure.FindStringSubmatch(text)
	if match == nil {
		return errorFromStack(text, templates, sensitive)
	}

	phase, name, line, problem := match[1], match[2], match[3], match[4]
	e := NewFault("", "")
	e.Position, _ = sourcePosition(templates, name, line)
	if phase == "execution" {
		e.Err = ErrMissingValues
		if len(sensitive) > 0 {
			problem = keepLiteralWords(redact(problem, sensitive), templates)
		}
	}
	e.Problem = oneLine(problem)
	return e
}

// errorFromStack reports the cause at the innermost frame that is in a file of the chart.
func errorFromStack(text string, templates map[string]*sourceFile, sensitive []string) *manifest.Error {
	e := NewFault("", "")
	cause, expression := text, ""
	for _, at := range stackFrame.FindAllStringSubmatchIndex(text, -1) {
		name, line, frameExpression := text[at[2]:at[3]], text[at[4]:at[5]], text[at[6]:at[7]]
		cause = text[at[1]:]
		if position, isFile := sourcePosition(templates, name, line); isFile {
			e.Position, expression = position, frameExpression
		} else {
			expression = "" // it is part of a value that was given to `tpl`
		}
	}

	if nilValue.MatchString(cause) {
		e.Err = ErrMissingValues
	}
	if len(sensitive) > 0 {
		cause = quotedText.ReplaceAllStringFunc(redact(cause, sensitive), func(s string) string { return keepLiteralWords(s, templates) })
	}
	if expression != "" && !sandbox.HasProbe(expression) { // a probe is a check that the user did not write
		cause = expression + ": " + cause
	}
	e.Problem = oneLine(cause)
	return e
}

// sourcePosition maps a line of the text that the engine ran, with the sandbox's checks, to the user's file.
func sourcePosition(templates map[string]*sourceFile, name, line string) (position model.Position, isFile bool) {
	file, isFile := templates[name]
	if !isFile {
		return model.Position{}, false
	}
	n, _ := strconv.Atoi(line) // the patterns allow only digits
	return model.Position{File: file.path, Line: file.program().SourceLine(n)}, true
}

// keepLiteralWords hides every word that no template contains. A chart can cut or
// encode a secret before it puts it in a message, so searching for it is not enough.
func keepLiteralWords(message string, templates map[string]*sourceFile) string {
	literal := map[string]bool{wordPattern.FindString(redacted): true}
	for _, file := range templates {
		for _, w := range wordPattern.FindAllString(file.text, -1) {
			literal[w] = true
		}
	}
	return wordPattern.ReplaceAllStringFunc(oneLine(message), func(w string) string {
		if literal[w] {
			return w
		}
		return redacted
	})
}

func redact(message string, sensitive []string) string {
	return mask.Replace(message, sensitive, redacted)
}

// redactActions hides the words in secrets that contain template actions, since an error of `tpl`
// quotes single words of its text.
func redactActions(message string, secrets []string) string {
	hidden := map[string]bool{}
	for _, secret := range secrets {
		for _, action := range actionText.FindAllString(secret, -1) {
			for _, w := range wordPattern.FindAllString(action, -1) {
				hidden[w] = true
			}
		}
	}
	return wordPattern.ReplaceAllStringFunc(message, func(w string) string {
		if hidden[w] {
			return redacted
		}
		return w
	})
}

func oneLine(message string) string {
	if len(message) > maxMessageLength {
		message = strings.ToValidUTF8(message[:maxMessageLength], "") + "..."
	}
	return strings.Join(strings.Fields(message), " ")
}

// evaluationError is engineError for package partial, whose ErrRequested means `required` or `fail`.
func evaluationError(failed *manifest.Error, templates map[string]*sourceFile, sensitive []string) *manifest.Error {
	message := failed.Problem
	if len(sensitive) > 0 {
		message = keepLiteralWords(redact(message, sensitive), templates)
	}
	e := &manifest.Error{Position: failed.Position, Problem: oneLine(message), Err: ErrChart}
	if errors.Is(failed, partial.ErrRequested) || nilValue.MatchString(failed.Problem) {
		e.Err = ErrMissingValues
	}
	return e
}
