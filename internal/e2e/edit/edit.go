// Package edit changes files for test scripts, which cannot call sed because macOS has another one than Linux.
//
//	edit -i 's/v1.32.1/v1.32.2/; /replicas:/d' pool.yaml
//
// It takes the flags -i, -n and -e of GNU sed, and its commands s, d, a and i. A command applies to all lines,
// or to an address: a number, $, /PATTERN/, or a range of two such addresses, of which the second may be +N.
package edit

import (
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// Run edits the files that args name, relative to dir. Without -i, it writes the result to out.
func Run(dir string, args []string, out io.Writer) error {
	var script string
	flags := flag.NewFlagSet("edit", flag.ContinueOnError)
	inPlace := flags.Bool("i", false, "replace the files")
	quiet := flags.Bool("n", false, "print only the lines that s///p changes")
	flags.Func("e", "add commands", func(more string) error { script += more + "\n"; return nil })
	if err := flags.Parse(args); err != nil {
		return err
	}
	names := flags.Args()
	if script == "" && len(names) > 0 {
		script, names = names[0], names[1:]
	}
	if len(names) == 0 {
		return errors.New("usage: edit [-i] [-n] SCRIPT FILE")
	}

	for _, name := range names {
		if !filepath.IsAbs(name) {
			name = filepath.Join(dir, name)
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		edited, err := apply(script, string(text), *quiet)
		if err != nil {
			return err
		}
		if *inPlace {
			err = os.WriteFile(name, []byte(edited), 0o600)
		} else {
			_, err = io.WriteString(out, edited)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

type line struct {
	text   string
	number int
	isLast bool
}

func apply(script, text string, quiet bool) (string, error) {
	commands, err := parse(script)
	if err != nil || text == "" {
		return "", err
	}
	var out strings.Builder
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for i, text := range lines {
		out.WriteString(editLine(commands, line{text, i + 1, i+1 == len(lines)}, quiet))
	}
	return out.String(), nil
}

func editLine(commands []*command, l line, quiet bool) string {
	var before, after string
	for _, c := range commands {
		if !c.selects(l) {
			continue
		}
		switch c.verb {
		case 'd':
			return before + after
		case 'i':
			before += c.text + "\n"
		case 'a':
			after += c.text + "\n"
		case 's':
			prints := c.flag == "p" && c.pattern.MatchString(l.text)
			if l.text = c.substitute(l.text); prints {
				before += l.text + "\n"
			}
		}
	}
	if quiet {
		return before + after
	}
	return before + l.text + "\n" + after
}

type command struct {
	// from and to are nil if the command lacks that address.
	from, to func(line) bool
	// rangeStart is the first line of the range that is open, or zero.
	rangeStart int

	verb    byte
	pattern *regexp.Regexp
	// text is the new line, or the replacement. flag is g, p, or the number of the match to replace.
	text, flag string
}

func (c *command) selects(l line) bool {
	switch {
	case c.rangeStart > 0:
		if c.to(l) {
			c.rangeStart = 0
		}
	case c.from != nil && !c.from(l):
		return false
	case c.to != nil:
		c.rangeStart = l.number
	}
	return true
}

func (c *command) substitute(text string) string {
	if c.flag == "g" {
		return c.pattern.ReplaceAllString(text, c.text)
	}
	nth, err := strconv.Atoi(c.flag)
	if err != nil {
		nth = 1
	}
	matches := c.pattern.FindAllStringSubmatchIndex(text, nth)
	if len(matches) < nth {
		return text
	}
	at := matches[nth-1]
	return text[:at[0]] + string(c.pattern.ExpandString(nil, c.text, text, at)) + text[at[1]:]
}
