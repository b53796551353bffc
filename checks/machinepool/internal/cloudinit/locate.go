package cloudinit

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// maxLocated is the length of the largest text for which source positions are looked up.
const maxLocated = 256 << 10

// literalSuffix is a string literal of the module, from the start of one of its lines to its end. Each
// line has one, so that matching can resume there if a function such as indent() changed the text.
type literalSuffix struct {
	piece
	// minMatch is the number of bytes that a text must have in common with it.
	minMatch int
	// used is true once a part of the text was traced to it. Equal lines, such as the headers of two
	// parts, so get the positions of their literals in turn.
	used bool
	// next begins at the next visible line of the same literal.
	next *literalSuffix
}

// locate finds the source positions of an evaluated text, by splitting it into the literals that it was
// built from. The longest match wins, and then the first that is unused. A line that matches no literal
// gets the position fallback.
func locate(chars string, literals []trial.Literal, fallback hcl.Range) text {
	fallback.End = fallback.Start
	if len(chars) > maxLocated {
		return text{{chars: chars, at: fallback}}
	}

	suffixes := suffixesByFirstByte(literals)
	var out text
	lineLocated := false
	for chars != "" {
		best, length := longestMatch(chars, suffixes[chars[0]])
		var p piece
		if best == nil {
			p.chars = chars[:wordLength(chars)]
		} else {
			p = piece{chars[:length], best.at, best.block}
			best.markUsed(length)
			lineLocated = true
		}

		chars = chars[len(p.chars):]
		if p.chars == "\n" || chars == "" {
			if !lineLocated && len(out) > 0 {
				out[len(out)-1].at = fallback
			}
			lineLocated = false
		}
		out = append(out, p)
	}
	return out
}

func suffixesByFirstByte(literals []trial.Literal) map[byte][]*literalSuffix {
	const reliableMatchLength = 8

	suffixes := map[byte][]*literalSuffix{}
	for _, literal := range literals {
		rest := strings.ReplaceAll(literal.Text, "\r\n", "\n")
		previous := &literalSuffix{}
		for n := 0; rest != ""; n++ {
			line, after, _ := strings.Cut(rest, "\n")
			if visible := strings.TrimSpace(line); visible != "" {
				suffix := &literalSuffix{piece: piece{strings.TrimLeft(rest, " \t"), fromLine(literal.At, n), literal.Block}, minMatch: min(len(visible), reliableMatchLength)}
				suffixes[suffix.chars[0]] = append(suffixes[suffix.chars[0]], suffix)
				previous.next = suffix
				previous = suffix
			}
			rest = after
		}
	}
	return suffixes
}

func longestMatch(chars string, candidates []*literalSuffix) (best *literalSuffix, length int) {
	for _, suffix := range candidates {
		shared := 0
		for shared < min(len(chars), len(suffix.chars)) && chars[shared] == suffix.chars[shared] {
			shared++
		}
		// Only a whole literal may end in white space, which otherwise belongs to the next line.
		if shared < len(suffix.chars) {
			shared = len(strings.TrimRight(chars[:shared], " \t\n"))
		}

		switch {
		case shared < suffix.minMatch, shared < length:
			continue
		case shared > length, best.used && !suffix.used:
			best = suffix
			length = shared
		}
	}
	return best, length
}

// markUsed marks the lines that a match of this length covers.
func (suffix *literalSuffix) markUsed(length int) {
	left := len(suffix.chars) - length
	for ; suffix != nil && len(suffix.chars) > left; suffix = suffix.next {
		suffix.used = true
	}
}

// wordLength returns the length of the word that starts chars, or else of its first character.
func wordLength(chars string) int {
	rest := strings.TrimLeftFunc(chars, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	_, size := utf8.DecodeRuneInString(chars)
	return max(len(chars)-len(rest), size)
}
