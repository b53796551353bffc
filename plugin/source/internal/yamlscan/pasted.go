package yamlscan

import (
	"bytes"
	"errors"
	"regexp"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/falsespace"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

var (
	// misplacedSpace matches up to a false space (such as a no-break space) where YAML needs a real
	// one: in the indentation, after a dash, or next to the colon of a key.
	misplacedSpace = regexp.MustCompile(`(?m)^[ -]*(?:[\w./-]+(?:: *)?)?[` + falsespace.Characters + `]`)
	damagedKey     = regexp.MustCompile(`^-?[` + falsespace.Characters + `]|[` + falsespace.Characters + `]$`)
	damagedEntry   = regexp.MustCompile(`^(?:[\w./-]+:|-)[` + falsespace.Characters + `]`)
	codeFence      = regexp.MustCompile("(?m)^ {0,3}(?:```+|~~~+) ?\\w*[ \t]*\r?$")
)

// pasteError finds the damage that copying from a web page or a chat does to a manifest.
// It is nil unless that damage explains parseErr or, if the text parsed, changed its
// structure. The same characters inside a value are content.
func pasteError(c chunk, file string, parseErr error) error {
	at := func(line, column int, problem string) error {
		line, column = newLineMap(c).position(line, column)
		return &input.Error{Position: model.Position{File: file, Line: line, Column: column}, Problem: problem, Err: parseErr}
	}
	if parseErr == nil {
		if n := misreadNode(c.data); n != nil {
			return at(n.Line, n.Column, falsespace.Problem([]byte(n.Value)))
		}
		return nil
	}
	var failed *input.Error
	if errors.Is(parseErr, tree.ErrLimit) || !errors.As(parseErr, &failed) {
		return nil
	}
	if line, _ := findDamagedLine(c, failed.Line, codeFence, func([]byte) []byte { return nil }); line > 0 {
		return at(line, 1, "not valid YAML: this line is a Markdown code fence; remove the opening and closing fences")
	}
	if line, text := findDamagedLine(c, failed.Line, misplacedSpace, falsespace.Repair); line > 0 {
		return at(line, utf8.RuneCount(misplacedSpace.Find(text)), "not valid YAML: "+falsespace.Problem(text))
	}
	return nil
}

// findDamagedLine returns the last suspicious line at or before failedLine, or else the first after it.
// It returns 0 if repairing the suspicious lines does not change the parser's result.
func findDamagedLine(c chunk, failedLine int, suspicious *regexp.Regexp, repair func([]byte) []byte) (line int, text []byte) {
	lines, positions := bytes.Split(c.data, []byte{'\n'}), newLineMap(c)
	for i, l := range lines {
		if !suspicious.Match(l) {
			continue
		}
		if inFile, _ := positions.position(i+1, 1); line == 0 || inFile <= failedLine {
			line, text = i+1, l
		}
		lines[i] = repair(l)
	}
	if line == 0 {
		return 0, nil
	}
	_, before := tryYAML(c.data)
	if _, after := tryYAML(bytes.Join(lines, []byte{'\n'})); after.Error() == before.Error() {
		return 0, nil
	}
	return line, text
}

// misreadNode finds a place where a false space left a manifest valid YAML, but made it
// part of a key or turned a whole entry into a string.
func misreadNode(data []byte) *yaml.Node {
	// Most documents lack even the first byte of these characters, which is quick to find.
	if bytes.IndexByte(data, 0xc2) < 0 && bytes.IndexByte(data, 0xe2) < 0 && bytes.IndexByte(data, 0xe3) < 0 {
		return nil
	}
	if !hasMisplacedSpace(data) || !bytes.Contains(data, []byte("apiVersion")) {
		return nil
	}
	var doc yaml.Node
	if yaml.Unmarshal(data, &doc) != nil {
		return nil
	}
	return firstMisread(&doc)
}

// hasMisplacedSpace tries only the lines that have a false space, which is quick to find.
func hasMisplacedSpace(data []byte) bool {
	for _, space := range falsespace.Characters {
		var buffer [utf8.UTFMax]byte
		encoded := utf8.AppendRune(buffer[:0], space)
		if !bytes.Contains(data, encoded) {
			continue
		}
		for line := range bytes.Lines(data) {
			if bytes.Contains(line, encoded) && misplacedSpace.Match(line) {
				return true
			}
		}
	}
	return false
}

// firstMisread returns the first plain scalar that is a key with a false space, or a misread entry.
func firstMisread(parent *yaml.Node) *yaml.Node {
	for i, n := range parent.Content {
		inMap := parent.Kind == yaml.MappingNode
		isKey := inMap && i%2 == 0
		startsLine := parent.Kind == yaml.DocumentNode || inMap && !isKey && n.Line > parent.Content[i-1].Line
		if n.Kind == yaml.ScalarNode && n.Style == 0 && (isKey && damagedKey.MatchString(n.Value) || startsLine && damagedEntry.MatchString(n.Value)) {
			return n
		}
		if found := firstMisread(n); found != nil {
			return found
		}
	}
	return nil
}
