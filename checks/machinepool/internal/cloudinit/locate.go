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

// locate traces evaluated user data back to the module's source, so that a finding can point at the
// line that says "runcmd:". Evaluation yields only a string, and the string literals that it used. So
// locate walks through the string, and repeatedly cuts off the longest prefix that is found in a
// literal. Where none is, as in an interpolated value, it cuts off one word, which has no position.
//
// A line without any match gets the position fallback.
func locate(userData string, literals []trial.Literal, fallback hcl.Range) text {
	fallback.End = fallback.Start
	if len(userData) > maxLocated {
		return text{{chars: userData, at: fallback}}
	}

	candidates := literalLinesByFirstByte(literals)
	var pieces text
	lineHasPosition := false
	for rest := userData; rest != ""; {
		next, matched := takePiece(rest, candidates[rest[0]])
		rest = rest[len(next.chars):]
		lineHasPosition = lineHasPosition || matched

		if next.chars == "\n" || rest == "" { // The line ends here.
			if !lineHasPosition && len(pieces) > 0 {
				pieces[len(pieces)-1].at = fallback // One piece with a position is enough for a line.
			}
			lineHasPosition = false
		}
		pieces = append(pieces, next)
	}
	return pieces
}

// literalLine is a non-blank line of a string literal, at which a match can start. Matching can thus
// resume in the middle of a heredoc after a function such as indent() has changed its white space.
type literalLine struct {
	// toEnd is the literal from the first visible character of this line on, as a match may span lines.
	toEnd piece
	// minMatch is the number of bytes below which a match is taken for a coincidence.
	minMatch int
	// used is true once the line was matched. Unused lines are preferred, so that the equal headers of
	// two MIME parts each get their own position.
	used bool
	// next is the following non-blank line of the same literal, or nil.
	next *literalLine
}

// takePiece returns the longest prefix of rest that a candidate matches, and marks that candidate as
// used. Without a match, it returns the first word.
func takePiece(rest string, candidates []*literalLine) (prefix piece, matched bool) {
	source, length := longestMatch(rest, candidates)
	if source == nil {
		return piece{chars: rest[:wordLength(rest)]}, false
	}
	source.markUsed(length)
	return piece{chars: rest[:length], at: source.toEnd.at, block: source.toEnd.block}, true
}

func literalLinesByFirstByte(literals []trial.Literal) map[byte][]*literalLine {
	index := map[byte][]*literalLine{}
	for _, literal := range literals {
		for l := linkLines(literal); l != nil; l = l.next {
			firstByte := l.toEnd.chars[0]
			index[firstByte] = append(index[firstByte], l)
		}
	}
	return index
}

// linkLines returns the non-blank lines of a literal as a linked list.
func linkLines(literal trial.Literal) *literalLine {
	const reliableMatchLength = 8

	head := &literalLine{}
	last := head
	rest := strings.ReplaceAll(literal.Text, "\r\n", "\n")
	for lineIndex := 0; rest != ""; lineIndex++ {
		current, after, _ := strings.Cut(rest, "\n")
		if visible := strings.TrimSpace(current); visible != "" {
			last.next = &literalLine{
				toEnd:    piece{chars: strings.TrimLeft(rest, " \t"), at: fromLine(literal.At, lineIndex), block: literal.Block},
				minMatch: min(len(visible), reliableMatchLength),
			}
			last = last.next
		}
		rest = after
	}
	return head.next
}

// longestMatch returns the candidate that matches the most bytes at the start of rest, or nil.
func longestMatch(rest string, candidates []*literalLine) (best *literalLine, bestLength int) {
	for _, candidate := range candidates {
		length := matchLength(rest, candidate.toEnd.chars)
		if length < candidate.minMatch {
			continue
		}
		winsTie := length == bestLength && best.used && !candidate.used
		if length > bestLength || winsTie {
			best, bestLength = candidate, length
		}
	}
	return best, bestLength
}

// matchLength returns the length of the common prefix. Unless that is the whole literal, its trailing
// white space does not count, as it belongs to the next line.
func matchLength(rest, literal string) int {
	length := 0
	for length < min(len(rest), len(literal)) && rest[length] == literal[length] {
		length++
	}
	if length == len(literal) {
		return length
	}
	return len(strings.TrimRight(rest[:length], " \t\n"))
}

// markUsed marks l, and the following lines that start within a match of this length.
func (l *literalLine) markUsed(length int) {
	for covered := l; covered != nil; covered = covered.next {
		if offset := len(l.toEnd.chars) - len(covered.toEnd.chars); offset >= length {
			return
		}
		covered.used = true
	}
}

// wordLength returns the length of the word that starts chars, or else of its first character.
func wordLength(chars string) int {
	rest := strings.TrimLeftFunc(chars, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	_, size := utf8.DecodeRuneInString(chars)
	return max(len(chars)-len(rest), size)
}
