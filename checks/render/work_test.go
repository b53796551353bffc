package render

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/bmatcuk/doublestar/v4"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// nestedObjects renders one document with many objects inside it.
func nestedObjects(n int) []byte {
	var b bytes.Buffer
	b.WriteString("apiVersion: example.com/v1\nkind: Bundle\nmetadata: {name: a}\nmanifests:\n")
	for i := range n {
		fmt.Fprintf(&b, "- {apiVersion: v1, kind: ConfigMap, data: {text: value %d}}\n", i)
	}
	return b.Bytes()
}

func TestOnlyTheObjectsAroundAValueAreAskedToHideIt(t *testing.T) {
	docs, err := ParseRender("", nestedObjects(500))
	require.NoError(t, err)
	entries := Flatten(docs[0].Root, Options{})
	objects := objectsIn(entries, docs[0].Root)

	asked := 0
	for _, e := range entries {
		asked += len(objects.enclosing(e.Path))
	}
	assert.Len(t, objects, 501)
	assert.LessOrEqual(t, asked, 2*len(entries))
	assert.Equal(t, []enclosingObject{{"/manifests/10", "", "ConfigMap"}, {"", "example.com", "Bundle"}}, objects.enclosing("/manifests/10/data/text"))
}

// diffAllocations counts those of a comparison in which every value changes.
func diffAllocations(t *testing.T, before []byte) float64 {
	t.Helper()
	after := []byte(strings.NewReplacer("value", "other", "maxPods: 110", "maxPods: 250").Replace(string(before)))
	side := func(text []byte) *Side {
		docs, err := ParseRender("", text)
		require.NoError(t, err)
		return NewSide(Version{}, nil, []Output{Case{Renders: []Render{docs}}.Merge(Options{Ignore: serverFields})})
	}
	return testing.AllocsPerRun(1, func() { require.NotEmpty(t, side(after).ChangesSince(side(before))) })
}

func TestTheWorkOfADiffGrowsAsItsInput(t *testing.T) {
	for name, generate := range map[string]func(int) []byte{"keys": manyPaths, "documents": manyDocuments, "nested objects": nestedObjects} {
		t.Run(name, func(t *testing.T) {
			assert.Less(t, diffAllocations(t, generate(400)), 5*diffAllocations(t, generate(100)))
		})
	}
}

func TestAPlainTextIsWrittenAsTheEncoderWritesIt(t *testing.T) {
	texts := []string{"", "\u2028", "\ufffd"}
	for r := range rune(256) {
		texts = append(texts, "a"+string(r))
	}

	for _, text := range texts {
		var want, got bytes.Buffer
		encoder := json.NewEncoder(&want)
		encoder.SetEscapeHTML(false)
		require.NoError(t, encoder.Encode(text))

		writeString(&got, text)
		assert.Equal(t, want.String(), got.String()+"\n")
	}
}

func TestAGlobIsSkippedOnlyIfItCannotMatch(t *testing.T) {
	parts := []string{"", "/", "/a", "/ab", "b", "*", "/**", "?", "[ab]", "{a,/b}", `\*`}
	paths := []string{"/a", "/ab", "/b", "/a/b", "/a/ab/a", "/a*", "/", "//a"}
	for n := range len(parts) * len(parts) * len(parts) {
		pattern := parts[n%len(parts)] + parts[n/len(parts)%len(parts)] + parts[n/len(parts)/len(parts)]
		for _, path := range paths {
			if doublestar.MatchUnvalidated(pattern, path) {
				assert.True(t, Globs{pattern}.Match(path+"/below"), "%s %s", pattern, path)
				assert.True(t, Globs{pattern}.Match(path), "%s %s", pattern, path)
			}
		}
	}
}
