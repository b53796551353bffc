package model

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// object reads one document.
func object(t *testing.T, file, text string) *Object {
	t.Helper()
	var n yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &n))
	return NewObject(&n, Origin{File: file})
}

func TestWildcard(t *testing.T) {
	for _, c := range []struct {
		pattern, text string
		want          bool
	}{
		{"", "anything", true},
		{"*", "", true},
		{"*", "a/b", true},
		{"a*", "a/b/c", true},
		{"a*c", "abcc", true},
		{"a*c", "abcd", false},
		{"pin/*", "pin/skew", true},
		{"pin/*", "pins/skew", false},
		{"a?c", "abc", true},
		{"a?c", "ac", false},
		{"*a*b*", "xxaxxbxx", true},
		{"*a*b*", "xxbxxaxx", false},
		{"abc", "abc", true},
		{"abc", "abcd", false},
		{"abc", "ab", false},
		{"a**b", "ab", true},
	} {
		assert.Equal(t, c.want, MatchesWildcard(c.pattern, c.text), "%s on %s", c.pattern, c.text)
	}
}

func TestFollowIsTheInverseOfPath(t *testing.T) {
	o := object(t, "a.yaml", `{a: {b: [x, {"c.d/e": y, "q\"]": z}]}}`)
	for _, v := range []Value{o.Get("a"), o.Get("a", "b"), o.Get("a", "b").Items()[0], o.Get("a", "b").Items()[1].Get("c.d/e"), o.Get("a", "b").Items()[1].Get(`q"]`)} {
		require.True(t, v.Present())
		assert.Equal(t, v, o.Follow(v.Path()), v.Path())
	}
	for _, path := range []string{"a.c", "a.b[2]", "a.b[-1]", "a.b[x]", "a.b[0", `a["b`, "..", "a.b[0].c"} {
		assert.False(t, o.Follow(path).Present(), path)
	}
}

func TestDuplicateKeys(t *testing.T) {
	o := object(t, "c1.yaml", "kind: Cluster\nmetadata: {name: c1}\n")
	o.Duplicates = []DuplicateKey{{Path: "spec.topology.version", First: Position{File: "c1.yaml", Line: 9, Column: 5}, Second: Position{File: "c1.yaml", Line: 20, Column: 5}}}
	got := DuplicateKeyFindings([]*Object{o, object(t, "c2.yaml", "kind: Cluster\nmetadata: {name: c2}\n")})
	require.Len(t, got, 1)
	assert.Equal(t, Error, got[0].Severity)
	assert.Equal(t, 20, got[0].Line)
	assert.Equal(t, []Position{o.Duplicates[0].First, o.Duplicates[0].Second}, []Position{got[0].Related[0].Position, got[0].Related[1].Position})
}

func TestAmbiguousScalars(t *testing.T) {
	o := object(t, "a.yaml", "kind: X\nmetadata: {name: x}\na: no\nb: 1.30\nc: ~\nd:\ne: fine\nf: 'no'\n")
	var fields []Value
	for _, key := range []string{"a", "b", "c", "d", "e", "f", "absent"} {
		fields = append(fields, o.Get(key))
	}
	got := AmbiguousScalarFindings(o, fields...)
	require.Len(t, got, 4)
	assert.Contains(t, got[0].Message, "a is no without quotes, which Kubernetes reads as a boolean")
	assert.Contains(t, got[1].Message, "b is 1.30 without quotes, which Kubernetes reads as a number")
	assert.Contains(t, got[2].Message, "c is ~ without quotes, which Kubernetes reads as null")
	assert.Contains(t, got[3].Message, "d has no value")
	assert.Equal(t, []Edit{{File: "a.yaml", Line: 4, Column: 4, EndLine: 4, EndColumn: 8, NewText: `"1.30"`}}, got[1].Fix.Edits)
	assert.Empty(t, got[2].Fix.Edits)

	secret := object(t, "s.yaml", "apiVersion: v1\nkind: Secret\ntype: 123\n")
	assert.NotContains(t, AmbiguousScalarFindings(secret, secret.Get("type"))[0].Message, "123")
}

func TestNearest(t *testing.T) {
	near, ok := ClosestWord("pin/cieling", []string{"pin/skew", "pin/ceiling", "nodepool/paused"})
	assert.True(t, ok)
	assert.Equal(t, "pin/ceiling", near)
	_, ok = ClosestWord("x", []string{"completely-different"})
	assert.False(t, ok)
}
