package inputfile

import (
	"bytes"
	"regexp"
	"sort"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/falsespace"
)

// Damage is what a merge, or copying from a web page or a chat, has done to a YAML file.
type Damage struct {
	model.Position
	Problem string
}

// pasteArtifact matches a Markdown code fence, an indentation with a tab, or a character that looks
// like a space.
var pasteArtifact = regexp.MustCompile("(?m)^ {0,3}(?:```+|~~~+) ?\\w*[ \t]*\r?$|^ *\t[ \t]*|[" + falsespace.Characters + "]")

var conflictMarker = regexp.MustCompile(`(?m)^(?:<{7}|={7}|>{7})(?: .*)?\r?$`)

// FindConflict finds the first marker of a merge conflict in a text that does not parse.
func FindConflict(file string, text []byte) (Damage, bool) {
	marker := conflictMarker.FindIndex(text)
	if marker == nil {
		return Damage{}, false
	}
	at := model.Position{File: file, Line: 1 + bytes.Count(text[:marker[0]], []byte{'\n'}), Column: 1}
	return Damage{Position: at, Problem: "the file has merge conflict markers; resolve the conflict, and remove the markers"}, true
}

// FindDamage looks for a merge conflict, or else for the paste artifact that made parse fail with failure: the
// first one whose repair changes that error. Artifacts in comments and values are thus never blamed.
func FindDamage(file string, text []byte, failure error, parse func([]byte) error) (Damage, bool) {
	if conflict, found := FindConflict(file, text); found {
		return conflict, true
	}
	artifacts := pasteArtifact.FindAllIndex(text, -1)
	first := sort.Search(len(artifacts), func(i int) bool {
		err := parse(repaired(text, artifacts[:i+1]))
		return err == nil || err.Error() != failure.Error()
	})
	if first == len(artifacts) {
		return Damage{}, false
	}

	start, end := artifacts[first][0], artifacts[first][1]
	before := text[:start]
	inLine := before[bytes.LastIndexByte(before, '\n')+1:]
	at := model.Position{File: file, Line: 1 + bytes.Count(before, []byte{'\n'}), Column: 1 + utf8.RuneCount(inLine)}
	return Damage{Position: at, Problem: problemOf(text[start:end])}, true
}

// repaired returns text without the given artifacts, each of which is a start and an end offset.
func repaired(text []byte, artifacts [][]int) []byte {
	var out []byte
	done := 0
	for _, place := range artifacts {
		out = append(out, text[done:place[0]]...)
		done = place[1]
		if found := text[place[0]:done]; !isFence(found) {
			out = append(out, falsespace.Repair(bytes.ReplaceAll(found, []byte("\t"), []byte("  ")))...)
		}
	}
	return append(out, text[done:]...)
}

func isFence(found []byte) bool { return bytes.ContainsAny(found, "`~") }

func problemOf(found []byte) string {
	switch {
	case isFence(found):
		return "this line is a Markdown code fence; remove the opening and closing fences"
	case bytes.ContainsRune(found, '\t'):
		return "this line is indented with a tab; indent with spaces"
	}
	return falsespace.Problem(found)
}
