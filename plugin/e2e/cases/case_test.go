// Package cases runs the conformance cases of testdata/cases: command lines
// with their input files and what has to be in the answer. README.md
// tells how to write one.
package cases

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/dlclark/regexp2/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// testCase is a case.json.
type testCase struct {
	Title string
	// Source is the fact behind the case.
	Source string
	Runs   []run
	// Git runs the case in a new repository: HEAD holds before/, the work tree after/.
	Git bool
	// Symlinks adds links to those trees, as "after/PATH": TARGET.
	Symlinks map[string]string
}

// run is one command line, in a fresh copy of the folder of the case.
type run struct {
	Args []string
	// First are commands that prepare the folder, such as approve. Their exit codes are ignored.
	First [][]string
	// Stdin names a file.
	Stdin string
	// Terminal is the width of a pseudo-terminal that gets both streams. Without it, they are pipes.
	Terminal int
	// Env has further environment variables.
	Env map[string]string
	// Exit is a number or a list of numbers that are all right. Without it any code is.
	Exit any
	// Expect describes the JSON on standard output, see match.
	Expect                            any
	Findings                          *findings
	StdoutHas, StderrHas, OutputLacks []string
	// StdoutMatches and StdoutLacksMatch are regular expressions in which ^ and $ match at each line.
	StdoutMatches, StdoutLacksMatch []string
	// FirstLinesMatch are regular expressions for the first screen of standard output, and
	// MaxLines limits all of it. Both count lines as a terminal folds them.
	FirstLinesMatch []string
	MaxLines        int
}

// findings are written "severity rule subject", subject left out where there is
// none. Has and Lacks take globs of that, Ignore takes globs of rules.
type findings struct{ Exact, Has, Lacks, Ignore []string }

func load(dir string) (testCase, error) {
	var c testCase
	text, err := os.ReadFile(filepath.Join(dir, "case.json"))
	if err != nil {
		return c, err
	}
	dec := decoder(text)
	dec.DisallowUnknownFields()
	err = dec.Decode(&c)
	return c, err
}

func decoder(text []byte) *json.Decoder {
	dec := json.NewDecoder(bytes.NewReader(text))
	dec.UseNumber()
	return dec
}

// judge says what is wrong with an answer; nil when nothing is.
func (r run) judge(a answer) error {
	if codes, ok := r.Exit.([]any); ok && !slices.Contains(codes, any(json.Number(fmt.Sprint(a.Code)))) || !ok && r.Exit != nil && fmt.Sprint(r.Exit) != fmt.Sprint(a.Code) {
		return fmt.Errorf("exit code %d, want %v; stderr: %.600s", a.Code, r.Exit, a.Stderr)
	}
	if err := r.judgeText(string(a.Stdout), string(a.Stderr)); err != nil {
		return err
	}
	if r.Expect == nil && r.Findings == nil {
		return nil
	}
	var doc any
	if err := decoder(a.Stdout).Decode(&doc); err != nil {
		return fmt.Errorf("stdout is no JSON: %w: %.300s; stderr: %.600s", err, a.Stdout, a.Stderr)
	}
	if r.Expect != nil {
		if err := match(r.Expect, doc, "$"); err != nil {
			return err
		}
	}
	if r.Findings != nil {
		return r.Findings.judge(doc)
	}
	return nil
}

func (r run) judgeText(stdout, stderr string) error {
	for _, s := range r.StdoutHas {
		if !strings.Contains(stdout, s) {
			return fmt.Errorf("stdout lacks %q: %.600s", s, stdout)
		}
	}
	for _, s := range r.StderrHas {
		if !strings.Contains(stderr, s) {
			return fmt.Errorf("stderr lacks %q: %.600s", s, stderr)
		}
	}
	for _, s := range r.OutputLacks {
		if strings.Contains(stdout, s) || strings.Contains(stderr, s) {
			return fmt.Errorf("the output contains %q", s)
		}
	}
	return cmp.Or(judgePatterns(r.StdoutMatches, stdout, true), judgePatterns(r.StdoutLacksMatch, stdout, false), r.judgeLines(stdout))
}

func judgePatterns(patterns []string, stdout string, wantMatch bool) error {
	for _, pattern := range patterns {
		expression, err := regexp2.Compile(pattern, regexp2.Multiline)
		if err != nil {
			return err
		}
		switch found, err := expression.FindStringMatch(stdout); {
		case err != nil:
			return err
		case found == nil && wantMatch:
			return fmt.Errorf("stdout does not match /%s/: %.2000s", pattern, stdout)
		case found != nil && !wantMatch:
			return fmt.Errorf("stdout matches /%s/: %.600q", pattern, found.String())
		}
	}
	return nil
}

// The first screen of a terminal, as far as a case looks at it.
const (
	screenLines   = 24
	screenColumns = 120
)

func (r run) judgeLines(stdout string) error {
	if len(r.FirstLinesMatch) == 0 && r.MaxLines == 0 {
		return nil
	}
	lines := fold(stdout, cmp.Or(r.Terminal, screenColumns))
	first := strings.Join(lines[:min(len(lines), screenLines)], " ")
	for _, pattern := range r.FirstLinesMatch {
		expression, err := regexp2.Compile(pattern, regexp2.None)
		if err != nil {
			return fmt.Errorf("firstLinesMatch: %w", err)
		}
		matched, err := expression.MatchString(first)
		if err != nil {
			return fmt.Errorf("firstLinesMatch: %w", err)
		}
		if !matched {
			return fmt.Errorf("the first %d lines do not match /%s/: %s", screenLines, pattern, first)
		}
	}
	if r.MaxLines > 0 && len(lines) > r.MaxLines {
		return fmt.Errorf("%d lines, want at most %d: %s", len(lines), r.MaxLines, stdout)
	}
	return nil
}

// fold breaks long lines at spaces, and within words that fill a line.
func fold(text string, columns int) []string {
	var out []string
	for line := range strings.Lines(text) {
		rest := []rune(strings.TrimRight(line, " \n"))
		for len(rest) > columns {
			end := columns
			for end > 0 && rest[end] != ' ' {
				end--
			}
			if end == 0 {
				end = columns
			}
			out = append(out, string(rest[:end]))
			rest = []rune(strings.TrimLeft(string(rest[end:]), " "))
		}
		out = append(out, string(rest))
	}
	return out
}

func (f findings) judge(doc any) error {
	have := lists.Filter(reported(doc), func(line string) bool { return !matchesAny(f.Ignore, strings.Fields(line)[1]) })
	sort.Strings(have)
	if f.Exact != nil {
		if exact := slices.Sorted(slices.Values(f.Exact)); !slices.Equal(have, exact) {
			return fmt.Errorf("findings %q, want %q", have, exact)
		}
	}
	for _, pattern := range f.Has {
		if !slices.ContainsFunc(have, glob(pattern).MatchString) {
			return fmt.Errorf("no finding %q in %q", pattern, have)
		}
	}
	for _, pattern := range f.Lacks {
		if slices.ContainsFunc(have, glob(pattern).MatchString) {
			return fmt.Errorf("finding %q must not be in %q", pattern, have)
		}
	}
	return nil
}

// reported lists the findings of a report that nobody accepted.
func reported(doc any) []string {
	report, _ := doc.(map[string]any)
	lists := []any{report["findings"]}
	for _, part := range []string{"items", "pools"} {
		items, _ := report[part].([]any)
		for _, item := range items {
			object, _ := item.(map[string]any)
			lists = append(lists, object["findings"])
		}
	}
	var out []string
	for _, list := range lists {
		list, _ := list.([]any)
		for _, one := range list {
			if f, _ := one.(map[string]any); f["suppressed"] == nil || f["suppressed"] == false {
				subject, _ := f["subject"].(string)
				out = append(out, strings.TrimSpace(fmt.Sprintf("%v %v %s", f["severity"], f["rule"], subject)))
			}
		}
	}
	return out
}

func matchesAny(patterns []string, s string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool { return glob(p).MatchString(s) })
}

// glob makes a pattern whose * and ? match slashes too.
func glob(pattern string) *regexp.Regexp {
	return regexp.MustCompile("^" + strings.NewReplacer(`\*`, `.*`, `\?`, `.`).Replace(regexp.QuoteMeta(pattern)) + "$")
}
