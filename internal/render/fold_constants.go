package render

import (
	"regexp"
	"strings"
)

// foldConstants evaluates the parts of a Go template that only join literals, and leaves the rest. That
// reveals the paths in a helmfile, whose templates cannot be run here. For example,
//
//	{{ $dir := "values" }}{{ printf "%s/%s.yaml" $dir "east" }}
//
// becomes values/east.yaml.
func foldConstants(text string) string {
	for range maxFolds {
		text = inlineVariables(text)
		text = replaceMatches(printCall, text, foldPrint)
		text = literalInBrackets.ReplaceAllString(text, "$1")
	}
	return literalAction.ReplaceAllString(text, "$1")
}

// maxFolds bounds the growth of a text whose variables repeat each other.
const maxFolds = 4

var (
	// operand matches "text", $variable or .Field.
	operand = regexp.MustCompile(`"[^"\\\n]*"|[$.][\w.]*`)
	// printCall matches print or printf, its operands, and what closes the call: ")", "}}" or "| readFile".
	// A pipe to any other function may change the text, so such a call is not folded.
	printCall = regexp.MustCompile(`\b(printf?)((?:\s+(?:` + operand.String() + `))+)(\s*(?:\)|-?\}\}|\|\s*readFile\b))`)
	// literalInBrackets matches ("text").
	literalInBrackets = regexp.MustCompile(`\(\s*("[^"\\\n]*")\s*\)`)
	// literalAction matches {{ "text" }}.
	literalAction = regexp.MustCompile(`\{\{-?\s*"([^"\\\n]*)"\s*-?\}\}`)
	// literalDeclaration matches {{ $variable := "text" }}.
	literalDeclaration = regexp.MustCompile(`\{\{-?\s*(\$\w+)\s*:=\s*("[^"\\\n]*")\s*-?\}\}`)
)

// inlineVariables replaces the variables that are set once, to a literal.
func inlineVariables(text string) string {
	for _, declaration := range literalDeclaration.FindAllStringSubmatch(text, -1) {
		action, variable, literal := declaration[0], regexp.QuoteMeta(declaration[1]), declaration[2]
		// The comma is that of `range $key, $value :=`.
		assignments := regexp.MustCompile(variable+`\s*(:?=|,)`).FindAllString(text, 2)
		if len(assignments) == 1 {
			text = strings.Replace(text, action, "", 1)
			text = regexp.MustCompile(variable+`\b`).ReplaceAllLiteralString(text, literal)
		}
	}
	return text
}

// foldPrint writes the literal operands of a match of printCall into its format.
// For example, `printf "%s/%s" "a" .x` becomes `printf "a/%s" .x`.
func foldPrint(match []string) string {
	call, function, arguments, closing := match[0], match[1], match[2], match[3]
	operands := operand.FindAllString(arguments, -1)
	format := `"` + strings.Repeat("%s", len(operands)) + `"` // `print a b` is treated as `printf "%s%s" a b`
	if function == "printf" {
		format = operands[0]
		operands = operands[1:]
	}
	verbs := strings.Count(format, "%s") + strings.Count(format, "%v")
	hasOnlyTextVerbs := strings.HasPrefix(format, `"`) && strings.Count(format, "%") == verbs
	if !hasOnlyTextVerbs || verbs != len(operands) {
		return call
	}

	var remaining []string
	format = formatVerb.ReplaceAllStringFunc(format, func(verb string) string {
		next := operands[0]
		operands = operands[1:]
		if strings.HasPrefix(next, `"`) { // It is a literal.
			return strings.Trim(next, `"`)
		}
		remaining = append(remaining, next)
		return verb
	})
	if len(remaining) == 0 {
		return format + closing
	}
	return "printf " + format + " " + strings.Join(remaining, " ") + closing
}

func replaceMatches(pattern *regexp.Regexp, text string, with func(match []string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(found string) string { return with(pattern.FindStringSubmatch(found)) })
}
