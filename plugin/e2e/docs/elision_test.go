package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// ellipsis is a line of a page that stands for any lines of an output.
const ellipsis = "...\n"

// shows reports whether a page's text is the output, apart from what it leaves out.
func shows(shown, output string) bool {
	if shown == ellipsis {
		return false // an example shows something of its output
	}

	pattern := "^"
	for line := range strings.Lines(shown) {
		if line == ellipsis {
			pattern += `(?:.*\n)*`
			continue
		}
		pattern += regexp.QuoteMeta(line)
	}
	return regexp.MustCompile(pattern + "$").MatchString(output)
}

// refreshed returns the parts of a new output that correspond to those shown. Each part starts
// at the line that begins most like it did, and has as many paragraphs as it had.
func refreshed(shown, output string) string {
	if shown == "" || shown == ellipsis {
		return output
	}

	parts := regexp.MustCompile(`(?m)^\.\.\.\n`).Split(shown, -1)
	rest := slices.Collect(strings.Lines(output))

	var out strings.Builder
	for i, part := range parts {
		if part == "" {
			continue
		}
		if i > 0 {
			skipped := mostAlike(rest, part)
			if skipped > 0 {
				out.WriteString(ellipsis)
			}
			rest = rest[skipped:]
		}

		taken := len(rest)
		if i < len(parts)-1 {
			taken = endOfParagraphs(rest, strings.Count(part, "\n\n")+1)
		}
		out.WriteString(strings.Join(rest[:taken], ""))
		rest = rest[taken:]
	}
	if len(rest) > 0 {
		out.WriteString(ellipsis)
	}
	return out.String()
}

// mostAlike finds the first of the lines that share the longest prefix with a text.
func mostAlike(lines []string, text string) int {
	best := 0
	longest := 0
	for i, line := range lines {
		shared := 0
		for shared < min(len(line), len(text)) && line[shared] == text[shared] {
			shared++
		}
		if shared > longest {
			best = i
			longest = shared
		}
	}
	return best
}

func endOfParagraphs(lines []string, count int) int {
	for i, line := range lines {
		if line == "\n" {
			count--
		}
		if count == 0 {
			return i
		}
	}
	return len(lines)
}

func TestElision(t *testing.T) {
	const output = "Verdict: rolls\n\nCluster a\n  web\n\nerror  rule\n  why\n  fix\n\n1 error\n"
	for name, c := range map[string]struct{ stale, fresh string }{
		"a new example": {"", output},
		"only dots":     {ellipsis, output},
		"everything":    {"Verdict: old\n", output},
		"the head":      {"Verdict: old\n...\n", "Verdict: rolls\n...\n"},
		"a finding":     {"...\nerror  rule\n  old\n...\n", "...\nerror  rule\n  why\n  fix\n...\n"},
		"both ends":     {"Verdict: old\n\nCluster\n...\n1 warning\n", "Verdict: rolls\n\nCluster a\n  web\n...\n1 error\n"},
		"a half line":   {"...\nrule\n...\n", "Verdict: rolls\n...\n"},
	} {
		assert.False(t, shows(c.stale, output), name)
		assert.Equal(t, c.fresh, refreshed(c.stale, output), name)
		assert.True(t, shows(c.fresh, output), name)
	}
}
