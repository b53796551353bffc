package source

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestDuplicateKeys(t *testing.T) {
	for name, test := range map[string]struct {
		text string
		want []string
	}{
		"none":            {"spec: {a: 1, b: 2}\n", nil},
		"one":             {"spec: {a: 1, a: 2}\n", []string{"spec.a 4:8 4:14"}},
		"same value":      {"spec: {a: 1, a: 1}\n", []string{"spec.a 4:8 4:14"}},
		"three times":     {"spec: {a: 1, a: 2, a: 3}\n", []string{"spec.a 4:8 4:14", "spec.a 4:8 4:20"}},
		"in a list":       {"spec: [{b: {a: 1, \"a\": 2}}]\n", []string{"spec[0].b.a 4:13 4:19"}},
		"number and text": {"spec: {1: a, \"1\": b}\n", []string{"spec.1 4:8 4:14"}},
		"merge twice":     {"x: &x {a: 1}\nspec: {<<: *x, <<: *x}\n", []string{"spec.<< 5:8 5:16"}},
		"merged key":      {"x: &x {a: 1}\nspec: {<<: *x, a: 2}\n", nil},
		"below an alias":  {"x: &x {a: 1, a: 2}\nspec: [*x, *x]\n", []string{"x.a 4:8 4:14"}},
		"alias as a key":  {"x: &x a\nspec: {*x : 1, a: 2}\n", []string{"spec.a 5:8 5:16"}},
		"at the top":      {"metadata: {}\n", []string{"metadata 3:1 4:1"}},
		"many keys":       {"spec: {" + manyKeys(100) + "k7: x}\n", []string{"spec.k7 4:" + strconv.Itoa(8+7*7) + " 4:" + strconv.Itoa(8+len(manyKeys(100)))}},
	} {
		t.Run(name, func(t *testing.T) {
			s := loadText(t, "apiVersion: v1\nkind: A\nmetadata: {name: a}\n"+test.text)
			o, ok := s.Get(model.GroupKind{Kind: "A"}, "default", "a")
			require.True(t, ok)
			var got []string
			for _, d := range o.Duplicates {
				require.Equal(t, "-", d.First.File)
				got = append(got, d.Path+" "+spot(d.First)+" "+spot(d.Second))
			}
			require.Equal(t, test.want, got)
		})
	}
}

func spot(p model.Position) string { return strconv.Itoa(p.Line) + ":" + strconv.Itoa(p.Column) }

func manyKeys(n int) string {
	var b strings.Builder
	for i := range n {
		b.WriteString("k" + strconv.Itoa(i) + ": x, ")
	}
	return b.String()
}

func TestDuplicatesOfListItemsAreTheirs(t *testing.T) {
	s := loadText(t, "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: A, metadata: {name: a}, x: 1, x: 2}\n- {apiVersion: v1, kind: A, metadata: {name: b}}\n")
	a, _ := s.Get(model.GroupKind{Kind: "A"}, "default", "a")
	b, _ := s.Get(model.GroupKind{Kind: "A"}, "default", "b")
	require.Len(t, a.Duplicates, 1)
	require.Equal(t, "x", a.Duplicates[0].Path)
	require.Empty(t, b.Duplicates)
}
