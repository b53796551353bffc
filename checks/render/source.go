package render

import (
	"encoding/base64"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A report hides the commands of a KubeadmConfig, because they may contain a secret. It says instead where the chart
// writes them, so that the reviewer finds them in the diff:
//
//	templates/pool.yaml:31   - echo {{ .Values.zone }} > /etc/zone
//	the hidden value         echo eu-1 > /etc/zone
//
// Helm records no lines, so a line counts as the source if the changed part of the value has all of its literal text.

// SourceFile is a file of a chart.
type SourceFile struct {
	// Path is the name that reports show.
	Path, Text string
}

// Source is the place in a chart at which a value is written.
type Source struct {
	File string `json:"file"`
	// Line is 0 if only the template of the document is known.
	Line int `json:"line,omitempty"`
	// InBase is true for text that the change removes, whose line is that of the old file.
	InBase bool `json:"inBase,omitempty"`
}

func (s Source) String() string {
	text := s.File
	if s.Line > 0 {
		text += ":" + strconv.Itoa(s.Line)
	}
	if s.InBase {
		text += " before the change"
	}
	return text
}

const (
	// maxSearches bounds the work, since each search reads a whole template. Further changes get only their template.
	maxSearches = 200
	// Short text matches by chance, above all in a line that the change does not edit.
	minEditedText, minUneditedText = 4, 12
)

// setSources sets the Source of the changes whose values are hidden, if both sides were rendered from a chart.
func setSources(changes []Change, base, head []Output) {
	hasHidden := slices.ContainsFunc(changes, func(c Change) bool { return c.Secret })
	if !hasHidden || len(base) == 0 || len(head) == 0 || base[0].ChartSources == nil || head[0].ChartSources == nil {
		return
	}
	before, after := newSourceIndex(base, head[0].ChartSources), newSourceIndex(head, base[0].ChartSources)

	searches := 0
	for i := range changes {
		c := &changes[i]
		template := after.documents[documentInCase{c.Case, c.Document}].File
		if !c.Secret || template == "" {
			continue
		}
		c.Source = &Source{File: template}
		if searches++; searches > maxSearches {
			continue
		}
		oldValue, newValue := before.valueOf(*c), after.valueOf(*c)
		added, removed := linesOnlyIn(newValue, oldValue), linesOnlyIn(oldValue, newValue)
		// A line that the change does not edit writes a value that moves in its list, or whose inputs change.
		writesNewValue := func(l sourceLine) bool { return !strings.Contains(newValue, "\n") && l.writes(newValue) }
		if line, found := bestMatch(linesThatExplain(after.edited, added, removed), template, added, minEditedText); found {
			c.Source = &Source{File: line.file, Line: line.number}
		} else if line, found := bestMatch(lists.Filter(after.lines[template], writesNewValue), template, added, minUneditedText); found {
			c.Source = &Source{File: line.file, Line: line.number}
		} else if line, found := bestMatch(linesThatExplain(before.edited, removed, added), template, removed, minEditedText); found {
			c.Source = &Source{File: line.file, Line: line.number, InBase: true}
		}
	}
}

type documentInCase struct{ caseName, label string }

// sourceIndex has the documents and the source of one side.
type sourceIndex struct {
	documents map[documentInCase]Content
	// lines are those of each file, by the path that reports show. edited are those that the other side's file lacks.
	lines  map[string][]sourceLine
	edited []sourceLine
}

func newSourceIndex(outputs []Output, otherSide map[string]SourceFile) sourceIndex {
	index := sourceIndex{documents: map[documentInCase]Content{}, lines: map[string][]sourceLine{}}
	for _, o := range outputs {
		for _, doc := range o.Documents {
			index.documents[documentInCase{o.Case, doc.Label}] = doc
		}
	}

	files := outputs[0].ChartSources
	for _, name := range slices.Sorted(maps.Keys(files)) {
		file, inOtherSide := files[name], lineSet(otherSide[name].Text)
		for i, text := range strings.Split(file.Text, "\n") {
			line := sourceLine{file: file.Path, number: i + 1, text: strings.TrimSpace(text)}
			index.lines[file.Path] = append(index.lines[file.Path], line)
			if !inOtherSide[line.text] {
				index.edited = append(index.edited, line)
			}
		}
	}
	return index
}

// valueOf returns the value at the path of a change, or "". It undoes b64enc.
func (index sourceIndex) valueOf(c Change) string {
	entries := index.documents[documentInCase{c.Case, c.Document}].Entries
	i := slices.IndexFunc(entries, func(e Entry) bool { return e.Path == c.Path })
	if i < 0 {
		return ""
	}
	if decoded, err := base64.StdEncoding.DecodeString(entries[i].Value); err == nil && utf8.Valid(decoded) {
		return string(decoded)
	}
	return entries[i].Value
}

type sourceLine struct {
	file   string
	number int
	text   string
}

var (
	templateAction = regexp.MustCompile(`\{\{.*?\}\}`)
	// aroundValue matches what precedes a value on its line, as in "- name: ", and a comment after it.
	aroundValue = regexp.MustCompile(`^(- +)*([\w./-]+: +)?| +# .*$`)
	// defaultText captures the text in an action such as {{ .Values.device | default "eth0" }}.
	defaultText = regexp.MustCompile(`\bdefault +"([^"]*)"`)
)

// literals returns the texts before, between and after the actions of the line.
func (l sourceLine) literals() []string {
	return lists.Map(templateAction.Split(aroundValue.ReplaceAllString(l.text, ""), -1), unquoted)
}

func unquoted(text string) string { return strings.Trim(text, ` "'`) }

// matchedLength returns the length of the line's literal text if the value has all of it, or else 0.
func (l sourceLine) matchedLength(value string) int {
	length := 0
	for _, literal := range l.literals() {
		if !strings.Contains(value, literal) {
			return 0
		}
		length += len(literal)
	}
	if match := defaultText.FindStringSubmatch(l.text); match != nil && strings.Contains(value, match[1]) {
		length += len(match[1])
	}
	return length
}

// writes reports whether the line can write a whole line of a value, and not only a word that occurs in it.
func (l sourceLine) writes(valueLine string) bool {
	text, literals := unquoted(valueLine), l.literals()
	if len(literals) == 1 {
		return text == literals[0]
	}
	first, last := literals[0], literals[len(literals)-1]
	return first+last != "" && strings.HasPrefix(text, first) && strings.HasSuffix(text, last)
}

// linesThatExplain returns the lines that may have made the difference between a value and that of the other side.
// A line whose text is in both explains nothing, unless it writes a whole line.
func linesThatExplain(lines []sourceLine, value, other string) []sourceLine {
	valueLines := strings.Split(value, "\n")
	return lists.Filter(lines, func(l sourceLine) bool {
		length := l.matchedLength(value)
		return length > 0 && (length > l.matchedLength(other) || slices.ContainsFunc(valueLines, l.writes))
	})
}

// bestMatch returns the line with the longest literal text that the value has. It finds none if several fit equally.
func bestMatch(lines []sourceLine, template, value string, minLength int) (sourceLine, bool) {
	var best []sourceLine
	for _, line := range lines {
		switch length := line.matchedLength(value); {
		case length > minLength:
			best, minLength = []sourceLine{line}, length
		case length == minLength:
			best = append(best, line)
		}
	}

	// A change often edits several templates alike, or a value together with the default that it overrides.
	isOwn := func(l sourceLine) bool { return l.file == template }
	isNoDefault := func(l sourceLine) bool { return !defaultText.MatchString(l.text) }
	for _, isPreferred := range []func(sourceLine) bool{isOwn, isNoDefault} {
		if preferred := lists.Filter(best, isPreferred); len(preferred) > 0 {
			best = preferred
		}
	}
	if len(best) != 1 {
		return sourceLine{}, false
	}
	return best[0], true
}

func linesOnlyIn(text, other string) string {
	inOther := lineSet(other)
	return strings.Join(lists.Filter(strings.Split(text, "\n"), func(line string) bool { return !inOther[strings.TrimSpace(line)] }), "\n")
}

func lineSet(text string) map[string]bool {
	lines := map[string]bool{}
	for line := range strings.SplitSeq(text, "\n") {
		lines[strings.TrimSpace(line)] = true
	}
	return lines
}
