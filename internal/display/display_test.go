package display

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestClean(t *testing.T) {
	for in, want := range map[string]string{
		"plain name":     "plain name",
		"ünïcode 東京":     "ünïcode 東京",
		"a\nb\tc\r":      `a\nb\tc\r`,
		"\x1b[31mred":    `\u001b[31mred`,
		"\u202eabc":      `\u202eabc`,
		"\u009b1m":       `\u009b1m`,
		"zero\u200bwide": `zero\u200bwide`,
		"bad\xff":        "bad\ufffd",
		"\U000e0041":     `\U000e0041`,
	} {
		assert.Equal(t, want, Clean(in))
	}
}

func TestCleanTerminal(t *testing.T) {
	assert.Equal(t, "a\x1b[1;31mb\x1b[0m\n", CleanTerminal("a\x1b[1;31mb\x1b[0m\n", true))
	assert.Equal(t, `a\u001b[1mb`, CleanTerminal("a\x1b[1mb", false))
	assert.Equal(t, `\u001b[2J\u001b]0;x\u0007\u001b[`, CleanTerminal("\x1b[2J\x1b]0;x\a\x1b[", true))
}

func TestWrap(t *testing.T) {
	s := Style{Width: 20}
	assert.Equal(t, "  one two three four\n    five", s.Wrap("one two three four five", "  ", "    "))
	assert.Equal(t, "  a\n    aVeryLongWordThatStaysWhole\n    b", s.Wrap("a aVeryLongWordThatStaysWhole b", "  ", "    "))
	red := Style{Color: true}.Red("one two three four")
	assert.Equal(t, red+"\nfive", s.Wrap(red+" five", "", ""), "colours take no room")
	assert.Equal(t, "one two three four five six", Style{}.Wrap("one two three four  five six", "", ""))
}

func TestLabelsCannotBreakOut(t *testing.T) {
	got := MermaidLabel("\"]:::x --> y<script>`a`\nend #quot; %%{init}%%")
	assert.Equal(t, 2, strings.Count(got, `"`))
	for _, bad := range []string{"<", ">", "`", "\n"} {
		assert.NotContains(t, got, bad)
	}
}
