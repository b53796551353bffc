package cloudinit

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// maxLocated bounds the text in which positions are looked up.
const maxLocated = 256 << 10

// origin is a literal of the module, from one of its lines on.
type origin struct {
	piece
	// shortest is the least that a text must share with it.
	shortest int
	used     bool
	next     *origin
}

// locate cuts a computed text into the literals that it is made of. The longest match counts, and of
// equal ones the first that was not used yet. A line that matches none gets the position fallback.
func locate(chars string, literals []trial.Literal, fallback hcl.Range) text {
	fallback.End = fallback.Start
	if len(chars) > maxLocated {
		return text{{chars: chars, at: fallback}}
	}

	origins := originsOf(literals)
	var out text
	lineLocated := false
	for chars != "" {
		best, length := bestOrigin(chars, origins[chars[0]])
		var p piece
		if best == nil {
			p.chars = chars[:wordLength(chars)]
		} else {
			p = piece{chars[:length], best.at, best.block}
			best.use(length)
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

// originsOf lists the lines of all literals by their first byte.
func originsOf(literals []trial.Literal) map[byte][]*origin {
	const enough = 8

	origins := map[byte][]*origin{}
	for _, literal := range literals {
		rest := strings.ReplaceAll(literal.Text, "\r\n", "\n")
		previous := &origin{}
		for n := 0; rest != ""; n++ {
			line, after, _ := strings.Cut(rest, "\n")
			if visible := strings.TrimSpace(line); visible != "" {
				o := &origin{piece: piece{strings.TrimLeft(rest, " \t"), fromLine(literal.At, n), literal.Block}, shortest: min(len(visible), enough)}
				origins[o.chars[0]] = append(origins[o.chars[0]], o)
				previous.next = o
				previous = o
			}
			rest = after
		}
	}
	return origins
}

func bestOrigin(chars string, candidates []*origin) (best *origin, length int) {
	for _, o := range candidates {
		shared := 0
		for shared < min(len(chars), len(o.chars)) && chars[shared] == o.chars[shared] {
			shared++
		}
		// Only a whole literal may end in white space, which otherwise belongs to the next line.
		if shared < len(o.chars) {
			shared = len(strings.TrimRight(chars[:shared], " \t\n"))
		}

		switch {
		case shared < o.shortest, shared < length:
		case shared > length, best.used && !o.used:
			best = o
			length = shared
		}
	}
	return best, length
}

// use marks the lines that a match of some length covers.
func (o *origin) use(length int) {
	left := len(o.chars) - length
	for ; o != nil && len(o.chars) > left; o = o.next {
		o.used = true
	}
}

// wordLength is that of the letters and digits at the start of a text, or else of its first character.
func wordLength(chars string) int {
	rest := strings.TrimLeftFunc(chars, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	_, size := utf8.DecodeRuneInString(chars)
	return max(len(chars)-len(rest), size)
}
