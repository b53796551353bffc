package inputfile

import (
	"bytes"
	"regexp"
	"sort"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/falsespace"
)

// Damage is what copying from a web page or a chat has done to a YAML file.
type Damage struct {
	model.Position
	Problem string
}

// suspect matches a Markdown code fence, an indentation with a tab, and a false space.
var suspect = regexp.MustCompile("(?m)^ {0,3}(?:```+|~~~+) ?\\w*[ \t]*\r?$|^ *\t[ \t]*|[" + falsespace.Characters + "]")

// FindDamage explains why parse has failed on a text, if it can: the cause is the first suspect whose
// repair changes the outcome. Those in comments and values are content.
func FindDamage(file string, text []byte, failure error, parse func([]byte) error) (Damage, bool) {
	suspects := suspect.FindAllIndex(text, -1)
	first := sort.Search(len(suspects), func(i int) bool {
		err := parse(repaired(text, suspects[:i+1]))
		return err == nil || err.Error() != failure.Error()
	})
	if first == len(suspects) {
		return Damage{}, false
	}

	start, end := suspects[first][0], suspects[first][1]
	before := text[:start]
	inLine := before[bytes.LastIndexByte(before, '\n')+1:]
	at := model.Position{File: file, Line: 1 + bytes.Count(before, []byte{'\n'}), Column: 1 + utf8.RuneCount(inLine)}
	return Damage{Position: at, Problem: problemOf(text[start:end])}, true
}

func repaired(text []byte, suspects [][]int) []byte {
	var out []byte
	done := 0
	for _, place := range suspects {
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
