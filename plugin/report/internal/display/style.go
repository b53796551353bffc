// Package display has the helpers for text output: colors, wrapping, tables, wording and escapes.
package display

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/fatih/color"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Style holds the options of text output.
type Style struct {
	Wide  bool
	Color bool
	// Width is the terminal's width in columns, or 0 if the output is not a terminal.
	Width int
	// Limit is how many objects are named if one text applies to many. 0 names all.
	Limit int
	// Complete is set by --require-complete. Each check that was not evaluated is then listed
	// separately.
	Complete bool
}

// MaxWidth keeps lines readable on wide terminals.
const MaxWidth = 120

// Bold paints what matters most, when Color is set.
func (s Style) Bold(text string) string { return s.paint(text, color.Bold) }

// Faint paints what is of less interest.
func (s Style) Faint(text string) string { return s.paint(text, color.Faint) }

// Red paints failures.
func (s Style) Red(text string) string { return s.paint(text, color.FgRed) }

// Yellow paints warnings.
func (s Style) Yellow(text string) string { return s.paint(text, color.FgYellow) }

// Green paints what is healthy.
func (s Style) Green(text string) string { return s.paint(text, color.FgGreen) }

// Cyan paints hints.
func (s Style) Cyan(text string) string { return s.paint(text, color.FgCyan) }

// Severity paints the word of a severity.
func (s Style) Severity(v model.Severity) string {
	switch v {
	case model.Error:
		return s.paint(string(v), color.FgRed, color.Bold)
	case model.Warning:
		return s.paint(string(v), color.FgYellow, color.Bold)
	}
	return s.paint(string(v), color.FgCyan, color.Bold)
}

func (s Style) paint(text string, attributes ...color.Attribute) string {
	if !s.Color || text == "" {
		return text
	}
	c := color.New(attributes...)
	c.EnableColor()
	return c.Sprint(text)
}

// Wrap breaks text at spaces into lines that, after the indent, fit the width
// of the terminal; without a terminal it stays one line, which suits logs and
// grep. Later lines get the hanging indent. Words are never broken.
func (s Style) Wrap(text string, indent, hanging string) string {
	width := min(s.Width, MaxWidth)
	var b strings.Builder
	b.WriteString(indent)
	column, isFirstWord := utf8.RuneCountInString(indent), true
	for _, word := range unbreakableParts(text) {
		n := visibleWidth(word)
		switch {
		case isFirstWord:
		case s.Width > 0 && column+1+n > width:
			b.WriteString("\n" + hanging)
			column = utf8.RuneCountInString(hanging)
		default:
			b.WriteByte(' ')
			column++
		}
		b.WriteString(word)
		column += n
		isFirstWord = false
	}
	return b.String()
}

// deleteCommandOrWord matches "kubectl delete KIND NAME -n NAMESPACE", also with the namespace before the name.
var deleteCommandOrWord = regexp.MustCompile(`\S?kubectl delete \S+ (\S+ -n|-n \S+) \S+|\S+`)

// unbreakableParts splits a text into words, but keeps a command that deletes an object whole. Pasted with a
// line break before -n, it would delete the object of that name in the current namespace.
func unbreakableParts(text string) []string {
	if strings.Contains(text, "kubectl delete ") {
		return deleteCommandOrWord.FindAllString(text, -1)
	}
	return strings.Fields(text)
}

// visibleWidth counts the characters of text without color sequences.
func visibleWidth(text string) int {
	width := utf8.RuneCountInString(text)
	for i := range len(text) {
		width -= colorSequenceLen(text[i:])
	}
	return width
}

// Few is the largest number of similar entries, such as unchanged Clusters, that a report lists one by
// one.
const Few = 5
