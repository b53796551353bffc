package chart

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// lineSearch is a regular expression that is tried only on lines with one of some words. Every match
// must have such a word on its first line. Charts carry megabytes of CRDs, on which package regexp
// needs seconds. Unlike in regexp, `\b` matches at the end of the previous match as at the start of a text.
type lineSearch struct {
	pattern string
	anyWord *words.Set
	// anchored finds the pattern, as its first group, if that begins on the first line of a text.
	anchored *regexp.Regexp
	// atLineStart is true if the pattern matches only at the start of a line.
	atLineStart bool
}

func newLineSearch(pattern string, keywords ...string) *lineSearch {
	s := &lineSearch{pattern: pattern, anyWord: words.New(keywords...), atLineStart: strings.HasPrefix(pattern, "(?m)^")}
	skipped := `[^\n]*?`
	if s.atLineStart {
		skipped = ""
	}
	s.anchored = regexp.MustCompile(`\A` + skipped + `(` + pattern + `)`)
	return s
}

// FindAllStringIndex gives the offsets of at most n matches, or of all if n is negative. Those of
// a match's groups follow its own.
func (s *lineSearch) FindAllStringIndex(text string, n int) (found [][]int) {
	searched, lastMatchEnd := 0, 0
	for searched < len(text) {
		lineStart, lineEnd, ok := s.nextLineWithWord(text, searched)
		if !ok {
			break
		}
		searched = lineEnd

		// A line may have several matches, and the previous match may reach into it.
		for from := max(lineStart, lastMatchEnd); from < lineEnd; from = lastMatchEnd {
			if s.atLineStart && from != lineStart {
				break
			}
			offsets := s.matchFrom(text, from)
			if offsets == nil {
				break
			}
			found = append(found, offsets)
			lastMatchEnd = offsets[1]
			if len(found) == n {
				return found
			}
		}
	}
	return found
}

// nextLineWithWord returns the offsets of the next line with a keyword, including its line break.
func (s *lineSearch) nextLineWithWord(text string, from int) (start, end int, found bool) {
	at := words.Index(s.anyWord, text[from:])
	if at < 0 {
		return 0, 0, false
	}
	start = strings.LastIndexByte(text[:from+at], '\n') + 1
	line, _, _ := strings.Cut(text[start:], "\n")
	return start, min(start+len(line)+1, len(text)), true
}

func (s *lineSearch) matchFrom(text string, from int) []int {
	offsets := s.anchored.FindStringSubmatchIndex(text[from:])
	if offsets == nil {
		return nil
	}
	for i := range offsets {
		offsets[i] += from
	}
	return offsets[2:] // the first pair includes the skipped start of the line
}

// FindAllStringSubmatch works as in package regexp, for a pattern without optional groups.
func (s *lineSearch) FindAllStringSubmatch(text string, n int) (found [][]string) {
	for _, offsets := range s.FindAllStringIndex(text, n) {
		var groups []string
		for pair := range slices.Chunk(offsets, 2) {
			groups = append(groups, text[pair[0]:pair[1]])
		}
		found = append(found, groups)
	}
	return found
}

// MatchString reports whether the text has a match.
func (s *lineSearch) MatchString(text string) bool { return len(s.FindAllStringIndex(text, 1)) > 0 }
