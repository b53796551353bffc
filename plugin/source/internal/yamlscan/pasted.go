package yamlscan

import (
	"bytes"
	"errors"
	"regexp"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/falsespace"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

var (
	// misplacedSpace matches up to a false space (such as a no-break space) where YAML needs a real
	// one: in the indentation, after a dash, or next to the colon of a key.
	misplacedSpace = regexp.MustCompile(`(?m)^[ -]*(?:[\w./-]+(?:: *)?)?[` + falsespace.Characters + `]`)
	codeFence      = regexp.MustCompile("(?m)^ {0,3}(?:```+|~~~+) ?\\w*[ \t]*\r?$")
)

// pasteError returns an error for the damage that copying from a web page or a chat does to a document:
// Markdown code fences, and false spaces. It also names merge conflicts. parseErr is the parser's result.
// pasteError returns nil if there is no such damage, or if it is not the cause of parseErr.
func pasteError(c chunk, file string, parseErr error) error {
	damage, found := findPasteDamage(c, parseErr)
	if !found {
		return nil
	}
	line, column := newLineMap(c).position(damage.line, damage.column)
	return &input.Error{Position: model.Position{File: file, Line: line, Column: column}, Problem: damage.problem, Err: parseErr}
}

// pasteDamage is a problem with its position in the document, counted from 1.
type pasteDamage struct {
	line, column int
	problem      string
}

func findPasteDamage(c chunk, parseErr error) (pasteDamage, bool) {
	if parseErr == nil {
		// A false space can also leave valid YAML that means something else.
		n := misreadNode(c.data)
		if n == nil {
			return pasteDamage{}, false
		}
		return pasteDamage{line: n.Line, column: n.Column, problem: falsespace.Problem([]byte(n.Value))}, true
	}

	syntaxErr, hasPosition := errors.AsType[*input.Error](parseErr)
	if !hasPosition || errors.Is(parseErr, tree.ErrLimit) {
		return pasteDamage{}, false
	}
	if conflict, found := inputfile.FindConflict(syntaxErr.File, c.data); found {
		return pasteDamage{line: conflict.Line, column: conflict.Column, problem: "not valid YAML: " + conflict.Problem}, true
	}
	if line, found := findDamagedLine(c, syntaxErr.Line, codeFence, emptyLine); found {
		const problem = "not valid YAML: this line is a Markdown code fence; remove the opening and closing fences"
		return pasteDamage{line: line.number, column: 1, problem: problem}, true
	}
	if line, found := findDamagedLine(c, syntaxErr.Line, misplacedSpace, falsespace.Repair); found {
		column := utf8.RuneCount(misplacedSpace.Find(line.text))
		return pasteDamage{line: line.number, column: column, problem: "not valid YAML: " + falsespace.Problem(line.text)}, true
	}
	return pasteDamage{}, false
}

func emptyLine([]byte) []byte { return nil }

// numberedLine is a line of a document, counted from 1.
type numberedLine struct {
	number int
	text   []byte
}

// findDamagedLine returns the suspicious line to blame for an error in the file's line failedLine: the
// last one up to there, or else the first one after it.
//
// A suspicious line can be harmless, like a code fence in a block scalar. So all of them are repaired on
// trial, and none is blamed if the parser still fails in the same way.
func findDamagedLine(c chunk, failedLine int, suspicious *regexp.Regexp, repair func([]byte) []byte) (blamed numberedLine, found bool) {
	positions := newLineMap(c)
	lines := bytes.Split(c.data, []byte{'\n'})
	for i, text := range lines {
		if !suspicious.Match(text) {
			continue
		}
		if lineInFile, _ := positions.position(i+1, 1); !found || lineInFile <= failedLine {
			blamed, found = numberedLine{number: i + 1, text: text}, true
		}
		lines[i] = repair(text)
	}
	if !found || failsAlike(c.data, bytes.Join(lines, []byte{'\n'})) {
		return numberedLine{}, false
	}
	return blamed, true
}

// failsAlike compares the errors with which the parser stops. That of a valid text is io.EOF, never nil.
func failsAlike(original, repaired []byte) bool {
	_, before := tryYAML(original)
	_, after := tryYAML(repaired)
	return before.Error() == after.Error()
}
