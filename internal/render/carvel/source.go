package carvel

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// source is a file that ytt may get, or an entry of a ConfigMap or Secret in that file. ytt's code is in
// YAML comments that begin with "#@":
//
//	#@ load("@ytt:data", "data")       a load
//	#@ if data.values.gpu:             a statement
//	#@overlay/match missing_ok=True    an annotation, which applies to the next node
//	replicas: #@ data.values.size      code that fills in a field
type source struct {
	file, text string
	// lines are those of a YAML file, without the plain comments and empty lines outside of strings.
	lines []line
	// code is all Starlark and all annotations. For a file that is not YAML, it is the whole text.
	code string
}

type line struct {
	text string
	// code is what follows "#@".
	code string
}

var (
	codeComment = regexp.MustCompile(`(?:^|\s)#@((?:\s|[a-z]+/).*)`)
	// textTemplate matches code inside a string, as in "pool-(@= name @)".
	textTemplate = regexp.MustCompile(`(?s)\(@(.*?)@\)`)
	// blockScalar matches a line such as "key: |" or "- >-". It captures the indentation and any dashes.
	blockScalar = regexp.MustCompile(`^(\s*(?:- +)*)(?:[^#]*:\s+(?:[&!]\S*\s+)*)?[|>][+\-\d]*(\s+#.*)?\s*$`)
)

func newSource(file, text string) *source {
	if revision.IsArchive(file) || path.Ext(file) == ".gz" {
		text = readableParts(text)
	}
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

// readableParts keeps the text that an archive stores without compression, as a tar file does. Compressed bytes
// contain "#@" by chance, and searching them is slow. A stored file begins after the last byte that is no UTF-8.
func readableParts(archive string) string {
	// Compressed bytes rarely look like text for this long. A stored file does, together with its header.
	const minLength = 16

	var text strings.Builder
	start, end := 0, 0
	keepPart := func() {
		if end-start >= minLength {
			text.WriteString(archive[start:end])
		}
	}
	for line := range strings.Lines(archive) {
		if last := strings.LastIndexFunc(line, func(r rune) bool { return r == utf8.RuneError }); last >= 0 {
			keepPart()
			start = end + last + 1
		}
		end += len(line)
	}
	keepPart()
	return text.String()
}

func isYAML(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(name))
}

func splitLines(text string) []line {
	var lines []line
	inBlockScalar, blockIndent := false, 0
	for raw := range strings.Lines(text) {
		raw = strings.TrimRight(raw, "\r\n")
		content := strings.TrimLeft(raw, " \t")
		isIndented := content == "" || len(raw)-len(content) > blockIndent
		if inBlockScalar && isIndented {
			lines = append(lines, line{text: raw}) // In a block scalar, "#" begins no comment.
			continue
		}

		inBlockScalar = false
		isComment := strings.HasPrefix(content, "#") && !strings.HasPrefix(content, manifest.YttMarker)
		if content == "" || isComment {
			continue
		}
		lines = append(lines, line{text: strings.TrimRight(raw, " \t"), code: codeOfLine(raw)})

		blockIndent, inBlockScalar = startsBlockScalar(raw)
	}
	return lines
}

func codeOfLine(text string) string {
	if !strings.Contains(text, manifest.YttMarker) {
		return "" // The pattern is slow, and a ConfigMap can have very many lines.
	}
	if match := codeComment.FindStringSubmatch(text); match != nil {
		return strings.TrimSpace(match[1])
	}
	return ""
}

// startsBlockScalar reports whether a block scalar follows a line, and which indentation its lines exceed:
// that of the key in "- key: |", and that of the dash in "- |".
func startsBlockScalar(text string) (indent int, starts bool) {
	if !strings.ContainsAny(text, "|>") {
		return 0, false
	}
	match := blockScalar.FindStringSubmatch(text)
	if match == nil {
		return 0, false
	}
	afterDashes := len(match[1])
	if text[afterDashes] != '|' && text[afterDashes] != '>' { // The line has a key.
		return afterDashes, true
	}
	return len(text) - len(strings.TrimLeft(text, " \t")), true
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

// codeWithPositions is a fingerprint of the code that edits of plain values do not change. For each line
// with code, it has the number of the document, the line, and the next key if the code stands above one.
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
