package edit

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// parser consumes a script from its start, and keeps its first error.
type parser struct {
	rest string
	err  error
}

func parse(script string) ([]*command, error) {
	var commands []*command
	p := &parser{rest: script}
	for p.take(`[;\s]*`); p.rest != "" && p.err == nil; p.take(`[;\s]*`) {
		commands = append(commands, p.command())
	}
	return commands, p.err
}

func (p *parser) take(pattern string) string {
	found := regexp.MustCompile("^(?:" + pattern + ")").FindString(p.rest)
	p.rest = p.rest[len(found):]
	return found
}

func (p *parser) command() *command {
	c := new(command)
	if c.from = p.address(c); p.take(",") != "" {
		c.to = p.address(c)
	}
	verb := p.take(`s.|d|[ai][ \\]`)
	if verb == "" {
		p.err = fmt.Errorf("unknown command: %s", p.rest)
		return nil
	}
	switch c.verb = verb[0]; c.verb {
	case 's':
		c.pattern = p.pattern(verb[1:])
		c.text = goReplacement.Replace(p.until(verb[1:]))
		c.flag = p.take(`[gp1-9]`)
	case 'a', 'i':
		c.text = strings.ReplaceAll(p.take(".*"), `\n`, "\n")
	}
	return c
}

func (p *parser) address(c *command) func(line) bool {
	start := p.take(`[$/]|\+?\d+`)
	number, _ := strconv.Atoi(start) // Only the last two cases use it.
	switch {
	case start == "":
		return nil
	case start == "$":
		return func(l line) bool { return l.isLast }
	case start == "/":
		pattern := p.pattern("/")
		return func(l line) bool { return pattern.MatchString(l.text) }
	case start[0] == '+':
		return func(l line) bool { return l.number == c.rangeStart+number }
	}
	return func(l line) bool { return l.number == number }
}

// until returns the text before the next delimiter that has no backslash.
func (p *parser) until(delimiter string) string {
	quoted := regexp.QuoteMeta(delimiter)
	text := p.take(`(?:\\.|[^\\` + quoted + `])*`)
	if p.take(quoted) == "" {
		p.err = fmt.Errorf("no %s after %s", delimiter, text)
	}
	return strings.ReplaceAll(text, `\`+delimiter, delimiter)
}

func (p *parser) pattern(delimiter string) *regexp.Regexp {
	text := innerDollar.ReplaceAllString(goPattern.Replace(p.until(delimiter)), `[$$]$1`)
	pattern, err := regexp.Compile("(?s)" + text)
	p.err = cmp.Or(p.err, err)
	return pattern
}

// In sed's basic expressions, \( starts a group, while ( and { are plain characters. So is a $ before the end.
var (
	goPattern     = strings.NewReplacer(`\\`, `\\`, `\(`, `(`, `\)`, `)`, `(`, `\(`, `)`, `\)`, `{`, `\{`, `}`, `\}`, `+`, `\+`, `?`, `\?`, `|`, `\|`)
	innerDollar   = regexp.MustCompile(`\\?\$(.)`)
	goReplacement = strings.NewReplacer(`\\`, `\`, `\&`, `&`, `&`, `${0}`, `\1`, `${1}`, `\2`, `${2}`, `\n`, "\n", `\r`, "\r", `$`, `$$`)
)
