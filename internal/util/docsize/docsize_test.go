package docsize

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

var styles = []string{
	"a: 1\nb:\n  c: [1, 2, {d: e}]\n  f:\n  - g: 1\n    h: 2\n  - - i\n    - j\n",
	"a: |\n  b: 1\n\n  - [1, 2]\nc: >-\n  d: 1\ne:\n- |\n  f: 1\n- g: |\n    h: 1\n  i: 1\n",
	"a: \"b: 1,\n  c: \\\" [2, 3]\"\nd: 'it''s: [1, 2]'\n'e': it's [1, 2]\n  and more\n",
	"# a: 1\nb: # c: 1\n  d: e#f\n  g: [1, # 2, 3]\n    4,]\n",
	"a: &a\n  b: !!str 1\nc: &c [1, 2]\nd: *a\ne:\n- &e f: 1\n  g: http://example.com\n",
	"a: 1\r\nb:\r\n  - c\r\n  - d: {}\r\n",
	`{"a":1,"b":{"c":[1,[],"],\"",{"d":null}]},"e":"\\"}`,
	"  a: 1\n  b:\n    [1, 2]\n",
}

func parsedEntries(n *yaml.Node) int {
	entries := 0
	switch n.Kind {
	case yaml.MappingNode:
		entries = len(n.Content) / 2
	case yaml.SequenceNode:
		entries = len(n.Content)
	}
	for _, child := range n.Content {
		entries += parsedEntries(child)
	}
	return entries
}

func TestTheScannerCountsAsTheParserDoes(t *testing.T) {
	for _, text := range styles {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(text), &node), text)
		s := &scanner{text: []byte(text)}
		assert.Equal(t, parsedEntries(&node), s.scanDocument().whole.entries, text)
	}
}

func TestEachObjectHasItsOwnLimit(t *testing.T) {
	const (
		limit = 6
		small = "{kind: A, spec: [1, 2]}"
		large = "{kind: A, spec: [1, 2, 3, 4, 5, 6]}"
		none  = 0
	)
	for text, line := range map[string]int{
		large:                                    1,
		small + "\n---\n" + small + "\n" + small: none,
		small + "\n---\n" + large:                3,
		"items:\n- " + small + "\n- " + small + "\nkind: List\n":                   none,
		"kind: List\nitems:\n  - " + small + "\n  - " + large + "\n":               4,
		"kind: A\nitems:\n- " + small + "\n- " + small + "\n":                      1,
		"kind: List\nitems:\n- kind: A\n  b:\n" + strings.Repeat("  - c\n", limit): 3,
		"kind: List\nmetadata: " + large + "\n":                                    1,
		`{"items": [` + small + "," + small + `], "kind": "AList"}`:                none,
		`{"kind": "List", "items": [` + small + ",\n" + large + `]}`:               2,
		"kind: A\ndata: |\n" + strings.Repeat("  a: 1\n", limit):                   none,
	} {
		err := check([]byte(text), limit, func(*document) bool { return true })
		found := none
		if tooLarge, ok := errors.AsType[*TooLargeError](err); ok {
			found = tooLarge.Line
		}
		assert.Equal(t, line, found, text)
	}
}

func TestADocumentWithoutAKindIsNoObject(t *testing.T) {
	data := "points:\n" + strings.Repeat("- 1\n", MaxEntries)
	assert.NoError(t, CheckObjects([]byte(data)))
	assert.ErrorIs(t, Check([]byte(data)), tree.ErrLimit)
	assert.ErrorIs(t, CheckObjects([]byte(data+"kind: A\n")), tree.ErrLimit)
}

func TestDeepNestingIsLeftToTheParser(t *testing.T) {
	assert.NoError(t, Check([]byte("kind: A\nspec: "+strings.Repeat("[", 3*MaxEntries))))
}

// The scanner must end on any text.
func FuzzScanner(f *testing.F) {
	for _, text := range styles {
		for end := range text {
			f.Add(text[:end])
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		s := &scanner{text: []byte(text)}
		for s.pos < len(text) {
			assert.LessOrEqual(t, s.scanDocument().whole.entries, len(text))
		}
	})
}
