package cloudinit

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// These private-use characters stand in a text for what is known only at apply time.
const (
	payloadMark = "\ue000"
	unknownMark = trial.Gap
	// derivedMark is unknown and computed from the payload, so it may be the payload.
	derivedMark = "\ue002"
)

func hasGap(chars string) bool {
	return strings.ContainsAny(chars, payloadMark+unknownMark+derivedMark)
}

func mayHoldPayload(chars string) bool { return strings.ContainsAny(chars, payloadMark+derivedMark) }

func startsUnknown(chars string) bool {
	chars = strings.TrimSpace(chars)
	return strings.HasPrefix(chars, unknownMark) || strings.HasPrefix(chars, derivedMark)
}

// piece is a run of characters, and where it is written.
type piece struct {
	chars string
	at    hcl.Range
	// block is set on the Content-Type header that a part block of cloudinit_config gives.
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

func (l line) blank() bool { return len(l.pieces) == 0 }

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

// find is where a word of the line is written.
func (l line) find(word string) hcl.Range {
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

// nthLine is the start of a line in a range.
func nthLine(r hcl.Range, n int) hcl.Range {
	r = fromLine(r, n)
	r.End = r.Start
	return r
}

// fromLine drops the first n lines of a range. A quoted string has its line breaks as
// escapes, so all its lines stand in one.
func fromLine(r hcl.Range, n int) hcl.Range {
	if n > 0 && r.Start.Line+n <= r.End.Line {
		r.Start = hcl.Pos{Line: r.Start.Line + n, Column: 1}
	}
	return r
}
