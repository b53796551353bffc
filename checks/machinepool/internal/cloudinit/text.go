package cloudinit

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// These private-use characters stand for the parts of a text that are known only at apply time.
const (
	payloadMark = "\ue000" // the bootstrap data
	unknownMark = trial.UnknownMark
	// derivedMark is an unknown value that is computed from the bootstrap data, and may contain it.
	derivedMark = "\ue002"
)

func hasPlaceholder(chars string) bool {
	return strings.ContainsAny(chars, payloadMark+unknownMark+derivedMark)
}

func mayHoldPayload(chars string) bool { return strings.ContainsAny(chars, payloadMark+derivedMark) }

func startsUnknown(chars string) bool {
	chars = strings.TrimSpace(chars)
	return strings.HasPrefix(chars, unknownMark) || strings.HasPrefix(chars, derivedMark)
}

// piece is a substring of a text, with its position in the module's source.
type piece struct {
	chars string
	at    hcl.Range
	// block is set if the piece is the Content-Type header of a part block of cloudinit_config.
	block *hclsyntax.Block
}

// text is a string that keeps the positions of its pieces.
type text []piece

func (t text) String() string {
	var b strings.Builder
	for _, p := range t {
		b.WriteString(p.chars)
	}
	return b.String()
}

// line is one line of a text, without its line break.
type line struct {
	chars string
	// pieces are those with visible characters.
	pieces text
}

func (l line) isBlank() bool { return len(l.pieces) == 0 }

func (l line) indentation() int { return len(l.chars) - len(strings.TrimLeft(l.chars, " \t")) }

// start is where the first visible character is written.
func (l line) start() hcl.Range {
	for _, p := range l.pieces {
		if p.at.Filename != "" {
			return p.at
		}
	}
	return hcl.Range{}
}

// positionOf returns the source position of a word, or else of the line.
func (l line) positionOf(word string) hcl.Range {
	for _, p := range l.pieces {
		if p.at.Filename != "" && strings.Contains(p.chars, word) {
			return p.at
		}
	}
	return l.start()
}

func (t text) lines() []line {
	lines := []line{{}}
	for _, p := range t {
		for n, chars := range strings.Split(p.chars, "\n") {
			if n > 0 {
				lines = append(lines, line{})
			}
			last := &lines[len(lines)-1]
			last.chars += strings.TrimSuffix(chars, "\r")
			if strings.TrimSpace(chars) != "" {
				last.pieces = append(last.pieces, piece{chars, nthLine(p.at, n), p.block})
			}
		}
	}
	return lines
}

func joinLines(lines []line) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(l.chars)
		b.WriteByte('\n')
	}
	return b.String()
}

func nthLine(r hcl.Range, n int) hcl.Range {
	r = fromLine(r, n)
	r.End = r.Start
	return r
}

// fromLine drops the first n lines of a range. It leaves a shorter range unchanged, such as that of a
// quoted string with escaped line breaks.
func fromLine(r hcl.Range, n int) hcl.Range {
	if n > 0 && r.Start.Line+n <= r.End.Line {
		r.Start = hcl.Pos{Line: r.Start.Line + n, Column: 1}
	}
	return r
}
