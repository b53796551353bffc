package display

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Clean makes text from the input safe to print in one line. Control characters, line breaks, terminal
// sequences, invisible characters and changes of the writing direction are shown as escapes such as
// \u202e. Every name and message of a text format goes through Clean, so it also redacts secrets,
// before wrapping or escaping can disguise them.
func Clean(s string) string { return escapeUnprintable(escapeInlineCommands(mask.Text(s), `##$1\[`)) }

func escapeUnprintable(s string) string {
	if utf8.ValidString(s) && strings.IndexFunc(s, isUnprintable) < 0 {
		return s
	}
	var b strings.Builder
	for _, r := range strings.ToValidUTF8(s, string(utf8.RuneError)) {
		switch {
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\r':
			b.WriteString(`\r`)
		case r == '\t':
			b.WriteString(`\t`)
		case !isUnprintable(r):
			b.WriteRune(r)
		case r > 0xffff:
			fmt.Fprintf(&b, `\U%08x`, r)
		default:
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}

func isUnprintable(r rune) bool { return (r < ' ' || r > '~') && !unicode.IsPrint(r) }

// CleanTerminal is the second line of defence behind Clean. It escapes all control characters except
// line breaks, tabs and, if color is set, color sequences.
func CleanTerminal(text string, color bool) string {
	text = Sanitize(text)
	if utf8.ValidString(text) && !strings.ContainsFunc(text, func(r rune) bool { return r != '\n' && r != '\t' && isUnprintable(r) }) {
		return text
	}
	var b strings.Builder
	for len(text) > 0 {
		if n := colorSequenceLen(text); color && n > 0 {
			b.WriteString(text[:n])
			text = text[n:]
			continue
		}
		r, n := utf8.DecodeRuneInString(text)
		if r == '\n' || r == '\t' {
			b.WriteRune(r)
		} else {
			b.WriteString(escapeUnprintable(text[:n]))
		}
		text = text[n:]
	}
	return b.String()
}

// colorSequenceLen returns the length of the ANSI color sequence at the start of text, or 0.
func colorSequenceLen(text string) int {
	rest, ok := strings.CutPrefix(text, "\x1b[")
	if !ok {
		return 0
	}
	i := strings.IndexFunc(rest, func(r rune) bool { return r != ';' && (r < '0' || r > '9') })
	if i < 0 || rest[i] != 'm' {
		return 0
	}
	return len("\x1b[") + i + 1
}

// MermaidLabel quotes text for a Mermaid node, and escapes the characters that Mermaid interprets.
func MermaidLabel(text string) string {
	return `"` + strings.NewReplacer(`"`, "#quot;", "<", "#lt;", ">", "#gt;", "#", "#35;", "`", "#96;", "\n", " ").Replace(Clean(text)) + `"`
}
