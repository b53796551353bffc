// Package display has the helpers for text output: colors, wrapping, tables, wording and escapes.
package display

import (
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
// grep. Later lines get the hanging indent. Words and commands are never broken,
// and a command that ends the text gets a line of its own.
func (s Style) Wrap(text string, indent, hanging string) string {
	return s.wrap(text, indent, hanging, s.Width > 0)
}

// WrapAdvice is like Wrap, but a command that ends the text gets a line of its own even without a
// terminal, because users copy it from logs and tickets too.
func (s Style) WrapAdvice(text string, indent, hanging string) string {
	return s.wrap(text, indent, hanging, true)
}

func (s Style) wrap(text string, indent, hanging string, setsCommandApart bool) string {
	width := min(s.Width, MaxWidth)
	var b strings.Builder
	b.WriteString(indent)
	column, previous := utf8.RuneCountInString(indent), ""
	for text = strings.TrimSpace(text); text != ""; {
		part := firstPart(previous, text, width-len(hanging))
		text = strings.TrimSpace(text[len(part):])
		n := visibleWidth(part)
		switch {
		case previous == "":
		case s.Width > 0 && column+1+n > width, setsCommandApart && text == "" && standsAlone(previous, part):
			b.WriteString("\n" + hanging)
			column = utf8.RuneCountInString(hanging)
		default:
			b.WriteByte(' ')
			column++
		}
		b.WriteString(part)
		column += n
		previous = part
	}
	return b.String()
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
