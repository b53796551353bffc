// Package carvel finds the inputs from which ytt and kapp-controller make machines. It runs neither:
// it reads which templates write machine-related objects, which data values and files those use, and
// which folders an App fetches.
//
// Nothing records how ytt is called, so any YAML or JSON mapping may be values, and an overlay is for
// pools unless its matcher names another kind.
//
//   - An edit of a data value, in a file, a ConfigMap or a Secret is unknown if any template for pools
//     reads that key, or takes all of data.values.
//   - An edit of a .star or .lib.yml file, or a file of data.read is unknown if a template for pools,
//     or its values, loads it.
//   - An edit of a template or overlay for pools is unknown if more than a comment changes. If its code
//     only fills in fields, the other fields get ordinary verdicts, so scaling passes.
//   - An edit of a kapp-controller App, or its values is unknown if it fetches pools from this
//     repository or has them inline. Removing it is unknown too; adding one, or editing syncPeriod or
//     paused, is not.
//   - An edit of a template with kapp.k14s.io/versioned is always unknown.
package carvel

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// source is a file that ytt may get, or an entry of a ConfigMap or Secret in that file.
type source struct {
	file, text string
	// lines leave out comments and empty lines, unless they are a part of a string.
	lines []line
	// code is all Starlark and all annotations.
	code string
}

type line struct {
	text string
	// code is what follows ytt's marker, "#@".
	code     string
	inString bool
}

var (
	codeComment  = regexp.MustCompile(`(?:^|\s)#@((?:\s|[a-z]+/).*)`)
	textTemplate = regexp.MustCompile(`(?s)\(@(.*?)@\)`)
	blockScalar  = regexp.MustCompile(`^(\s*(?:- +)*)(?:[^#]*:\s+(?:[&!]\S*\s+)*)?[|>][+\-\d]*(\s+#.*)?\s*$`)
)

func newSource(file, text string) *source {
	s := &source{file: file, text: text}
	if !isYAML(file) {
		s.code = text
		return s
	}

	s.lines = splitLines(text)
	code := lists.FilterMap(s.lines, func(l line) (string, bool) { return l.code, l.code != "" })
	if len(code) > 0 {
		code = append(code, textTemplate.FindAllString(text, -1)...)
	}
	s.code = strings.Join(code, "\n")
	return s
}

func isYAML(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(name))
}

func splitLines(text string) []line {
	const noString = -1
	var lines []line
	blockIndent := noString // the indentation that the lines of a block scalar exceed
	for raw := range strings.Lines(text) {
		raw = strings.TrimRight(raw, "\r\n")
		content := strings.TrimLeft(raw, " \t")
		isIndented := content == "" || len(raw)-len(content) > blockIndent
		if blockIndent != noString && isIndented {
			lines = append(lines, line{text: raw, inString: true})
			continue
		}

		blockIndent = noString
		isComment := strings.HasPrefix(content, "#") && !strings.HasPrefix(content, manifest.YttMarker)
		if content == "" || isComment {
			continue
		}
		l := line{text: strings.TrimRight(raw, " \t")}
		if match := codeComment.FindStringSubmatch(raw); match != nil {
			l.code = strings.TrimSpace(match[1])
		}
		lines = append(lines, l)

		if match := blockScalar.FindStringSubmatch(raw); match != nil {
			blockIndent = len(match[1])
			if isItem := strings.ContainsAny(raw[blockIndent:blockIndent+1], "|>"); isItem {
				blockIndent = len(raw) - len(content)
			}
		}
	}
	return lines
}

func (l line) isOnlyCode() bool {
	return l.code != "" && strings.HasPrefix(strings.TrimSpace(l.text), manifest.YttMarker)
}

func (l line) isLoad() bool { return strings.HasPrefix(l.code, "load(") }

func (l line) isStatement() bool {
	isAnnotation := annotation.MatchString(strings.TrimSpace(l.text))
	return l.isOnlyCode() && !l.isLoad() && !isAnnotation
}

func (l line) startsDocument() bool { return strings.HasPrefix(l.text, "---") }

var annotation = regexp.MustCompile(`^#@[a-z]+/`)

// isValues reports whether the source declares data values or their schema.
func (s *source) isValues() bool {
	return slices.ContainsFunc(s.lines, func(l line) bool { return strings.HasPrefix(l.code, "data/values") })
}

// isTemplate is false for plain YAML and for data values.
func (s *source) isTemplate() bool { return s.code != "" && !s.isValues() }

func (s *source) isOverlay() bool { return strings.Contains(s.code, "overlay/match") }

// onlyFillsFields reports whether code only computes single values, so that the rest reads as plain YAML.
func (s *source) onlyFillsFields() bool {
	if s.isOverlay() {
		return false
	}
	return !slices.ContainsFunc(s.lines, func(l line) bool { return l.isOnlyCode() && !l.isLoad() })
}

// sameIgnoringComments reports whether two sources differ only in comments.
func (s *source) sameIgnoringComments(other *source) bool { return slices.Equal(s.lines, other.lines) }

// sameCode reports whether two sources have the same code at the same keys.
func (s *source) sameCode(other *source) bool {
	return slices.Equal(s.codeWithPositions(), other.codeWithPositions())
}

func (s *source) codeWithPositions() []string {
	var placed []string
	document := 0
	for i, l := range s.lines {
		if l.startsDocument() {
			document++
		}
		if l.code == "" {
			continue
		}

		placed = append(placed, strconv.Itoa(document), l.text)
		if l.isOnlyCode() && i+1 < len(s.lines) {
			key, _, _ := strings.Cut(s.lines[i+1].text, ":")
			placed = append(placed, key)
		}
	}
	return placed
}
