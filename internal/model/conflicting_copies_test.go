package model

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// folders is a side of a change whose folders hold one object, each with its own content.
func folders(t *testing.T, contents ...string) *Snapshot {
	t.Helper()
	b := NewBuilder()
	for i, content := range contents {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte("{apiVersion: v1, kind: A, metadata: {name: a}, spec: "+content+"}"), &node))
		b.Add(NewObject(&node, Origin{File: string(rune('a'+i)) + "/f.yaml"}))
	}
	return b.Snapshot()
}

func TestRivals(t *testing.T) {
	same := func(a, b *Object) bool { return a.Get("spec").Text() == b.Get("spec").Text() }
	for name, test := range map[string]struct {
		base, changed []string
		rivals        []string
		ambiguous     bool
	}{
		"one object":                     {base: []string{"1"}, changed: []string{"2"}},
		"new twice":                      {changed: []string{"1", "2"}, ambiguous: true, rivals: []string{"2"}},
		"new twice alike":                {changed: []string{"1", "1"}},
		"both as they were":              {base: []string{"1", "2"}, changed: []string{"1", "2"}},
		"first changed":                  {base: []string{"1", "2"}, changed: []string{"3", "2"}, ambiguous: true, rivals: []string{"2"}},
		"second changed":                 {base: []string{"1", "2"}, changed: []string{"1", "3"}, ambiguous: true, rivals: []string{"3"}},
		"second becomes like the first":  {base: []string{"1", "2"}, changed: []string{"1", "1"}, ambiguous: true},
		"second gone":                    {base: []string{"1", "2"}, changed: []string{"1"}, ambiguous: true},
		"third changed, second does not": {base: []string{"1", "2", "2"}, changed: []string{"1", "2", "3"}, ambiguous: true, rivals: []string{"3", "2"}},
		"third as first, second changed": {base: []string{"1", "1", "1"}, changed: []string{"1", "2", "1"}, ambiguous: true, rivals: []string{"2"}},
	} {
		t.Run(name, func(t *testing.T) {
			changed := folders(t, test.changed...)
			found := ConflictingCopies(changed, folders(t, test.base...), same)
			o, _ := changed.Get(GroupKind{Kind: "A"}, "", "a")
			others, ambiguous := found[o]
			var specs []string
			for _, other := range others {
				specs = append(specs, other.Get("spec").Text())
			}
			assert.Equal(t, test.ambiguous, ambiguous)
			assert.Equal(t, test.rivals, specs)
		})
	}
}
