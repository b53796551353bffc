package ci

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// escapeMarkdown keeps text plain, except that quoted code is shown as code.
func escapeMarkdown(s string) string {
	s = display.Clean(s)

	var out strings.Builder
	for {
		match := quotedCode.FindStringSubmatchIndex(s)
		if match == nil {
			return out.String() + escapePlain(s)
		}
		from, to := match[2], match[3]
		out.WriteString(escapePlain(s[:from]) + s[from:to])
		s = s[to:]
	}
}

// escapePlain escapes Markdown, and puts each word that GitHub would link into a code span.
func escapePlain(s string) string {
	var out strings.Builder
	end := 0
	for _, span := range autolink.FindAllStringIndex(s, -1) {
		word := strings.TrimRight(s[span[0]:span[1]], ".:") // That punctuation belongs to the sentence.
		out.WriteString(markdownEscapes.Replace(s[end:span[0]]) + "`" + word + "`")
		end = span[0] + len(word)
	}
	return out.String() + markdownEscapes.Replace(s[end:])
}

// markdownEscapes makes text literal in GitHub Flavored Markdown and its tables.
var markdownEscapes = strings.NewReplacer(
	`\`, `\\`, "`", "\\`", `*`, `\*`, `_`, `\_`, `[`, `\[`, `]`, `\]`, `~`, `\~`, `|`, `\|`, `$`, `\$`,
	`<`, `&lt;`, `>`, `&gt;`, `&`, `&amp;`, `@`, `&#64;`, `#`, `&#35;`,
)

// autolink is a word with a mention, an issue reference or a URL. GitHub looks for
// these after it has decoded entities, so only a code span keeps them plain text.
var autolink = regexp.MustCompile(`[\w./:@#%?=+-]*(?:@\w|#\d|://|(?i:www\.|gh-\d))[\w./:@#%?=+-]*`)

// quotedCode matches a command or a name in backticks, as in this program's messages. It must be a
// separate word, and have no character that could end a table cell or begin a tag.
var quotedCode = regexp.MustCompile("(?:^|[ (])(`[\\w ./:=,{}'\"*\\[\\]-]+`)[.,:;)]?(?: |$)")

// commandInCell returns a whole command line for the end of a table cell, or "" for none.
func commandInCell(command string) string {
	if command == "" {
		return ""
	}
	return "<br><code>" + markdownEscapes.Replace(display.Clean(command)) + "</code>"
}

func markdownLines(lines []string) string {
	return strings.Join(lists.Map(lines, escapeMarkdown), "<br>")
}
