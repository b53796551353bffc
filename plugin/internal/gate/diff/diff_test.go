package diff

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func value(t *testing.T, text string) model.Value {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	return model.NewValue(&node)
}

// byName pairs items by name or else by position, and compares scalars by their text.
type byName struct{}

func (byName) Split(p Pair) ([]Part, bool) {
	if p.Old.IsMap() && p.New.IsMap() {
		return p.AllFields(), true
	}
	if !p.Old.IsList() || !p.New.IsList() {
		return nil, false
	}
	if parts, ok := p.ItemsByKey("name"); ok {
		return parts, true
	}
	return p.ItemsByIndex()
}

func (byName) Same(p Pair) bool { return p.Old.IsScalar() && p.Old.Text() == p.New.Text() }

func TestDifferences(t *testing.T) {
	for name, c := range map[string]struct {
		old, new string
		want     []string
	}{
		"equal maps in another order": {"{a: 1, b: 2}", "{b: 2, a: 1}", nil},
		"siblings keep their paths":   {"a: {b: {c: {d: 1, e: 1}}}", "a: {b: {c: {d: 2, e: 2}}}", []string{"a.b.c.d", "a.b.c.e"}},
		"new fields come first":       {"{a: 1}", "{b: 1}", []string{"b", "a"}},
		"items with names":            {"v: [{name: a, size: 1}]", "v: [{name: b}, {name: a, size: 2}]", []string{"v[b]", "v[a].size"}},
		"items in another order":      {"v: [{name: a}, {name: b}]", "v: [{name: b}, {name: a}]", []string{"v[0].name", "v[1].name"}},
		"a longer list without names": {"v: [a]", "v: [a, b]", []string{"v"}},
	} {
		root := Pair{Old: value(t, c.old), New: value(t, c.new)}
		var got []string
		for _, p := range slices.Collect(Differences(root, byName{})) {
			got = append(got, p.Path.String())
			assert.Equal(t, p.New.Text(), p.Path.In(root.New).Text(), name)
		}
		assert.Equal(t, c.want, got, name)
		assert.Equal(t, c.want == nil, Equal(root.Old, root.New, byName{}), name)
	}
}
